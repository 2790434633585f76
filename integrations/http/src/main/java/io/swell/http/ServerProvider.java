package io.swell.http;

import io.swell.node.remoting.ClusterPort;
import io.swell.node.services.HttpEndpoint;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import java.net.InetSocketAddress;
import java.util.List;

/** Lets Swell find this module. */
public final class ServerProvider implements HttpEndpoint.Provider {

    @Override
    public void check(HttpSettings settings) {
        var unused = new Guard(settings);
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
        return Server.start(settings, node);
    }

    static InvalidConfiguration portTaken(HttpSettings settings) {
        return invalid("port", "must be free at " + settings.host() + " (0 takes any free port)", settings.port());
    }

    static InvalidConfiguration invalid(String key, String rule, Object value) {
        return new InvalidConfiguration(List.of(new ConfigProblem("swell.http." + key, rule, value.toString(), "")));
    }
}
