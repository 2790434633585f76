package io.swell.http;

import io.netty.util.Version;
import io.swell.node.remoting.ClusterPort;
import io.swell.node.services.HttpEndpoint;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets Swell find this module. */
public final class ServerProvider implements HttpEndpoint.Provider {

    @Override
    public void check(HttpSettings settings) {
        var _ = new Guard(settings);
        settings.tls().ifPresent(Certificate::new);
        settings.accessLog().ifPresent(AccessLogFile::check);
        String host = settings.host();
        if (new InetSocketAddress(host, 0).isUnresolved() || ClusterPort.isRefused(host, 0)) {
            throw invalid("host", "must be an address of this machine", host);
        }
        if (ClusterPort.isRefused(host, settings.port())) {
            throw portTaken(settings);
        }
    }

    @Override
    public HttpEndpoint start(HttpSettings settings, HttpEndpoint.Node node) {
        Version decoder = Version.identify(Version.class.getClassLoader()).get("netty-codec-http");
        if (decoder != null && smugglesRequests(decoder.artifactVersion())) {
            Server.LOG.warn(
                    "Netty {} has a published fault in its HTTP decoder (CVE-2026-89044). Import io.swell:swell-bom, or set Spring Boot's"
                            + " netty.version to at least 4.1.138.Final or 4.2.18.Final; see docs/operate/security.md.",
                    decoder.artifactVersion());
        }
        return Server.start(settings, node);
    }

    /** Whether that Netty is older than the correction. A parent such as Spring Boot's overrides the version that Swell names. */
    static boolean smugglesRequests(String netty) {
        Matcher version = Pattern.compile("4\\.([12])\\.(\\d{1,6})").matcher(netty);
        return version.lookingAt()
                && Integer.parseInt(version.group(2)) < (version.group(1).equals("1") ? 138 : 18);
    }

    static InvalidConfiguration portTaken(HttpSettings settings) {
        return invalid("port", "must be free at " + settings.host() + " (0 takes any free port)", settings.port());
    }

    static InvalidConfiguration invalid(String key, String rule, Object value) {
        return new InvalidConfiguration(List.of(new ConfigProblem("swell.http." + key, rule, value.toString(), "")));
    }
}
