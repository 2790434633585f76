package io.swell.node.management;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCode;
import io.swell.node.management.access.Visitor;
import io.swell.shared.text.LogText;
import java.net.InetAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each operator's command that arrives over HTTP: the sender's role, name and address, the command, its reason, and the status of
 * the response. The logger has its own name, so that its lines can be kept apart.
 */
final class AuditLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.swell.audit");

    private AuditLog() {}

    /**
     * Writes the line.
     *
     * @param deployment its name, or {@code all}
     * @param what such as {@code scale to 8 for 30m}
     * @param reason as it was given; empty for none
     */
    static void ordered(
            HttpRequest request, Visitor visitor, Object deployment, String what, String reason, StatusCode status) {
        orderedFor(request, visitor, "deployment=" + deployment, what, reason, status);
    }

    /**
     * The same for any subject.
     *
     * @param subject such as {@code pool=general}
     */
    static void orderedFor(
            HttpRequest request, Visitor visitor, String subject, String what, String reason, StatusCode status) {
        LOG.info(
                "order={} {} by={} from={} reason={} status={}",
                LogText.quoted(what),
                subject,
                visitor,
                address(request),
                LogText.quoted(reason),
                status.intValue());
    }

    private static String address(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(from -> from.getAddress())
                .map(InetAddress::getHostAddress)
                .orElse("unknown");
    }
}
