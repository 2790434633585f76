package io.swell.node.servers;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** Asks the platform for the processors of this container, which its control group may not show: a pod's request, or an ECS task's limit. */
public final class PlatformCpu implements Extension {

    private static final ExtensionId<PlatformCpu> ID = new ExtensionId<>() {
        @Override
        public PlatformCpu createExtension(ActorSystem<?> system) {
            return new PlatformCpu();
        }
    };

    private static final int TIMEOUT_MILLIS = 10_000;

    private volatile DoubleSupplier source = () -> ofEcsTask(System.getenv());

    private PlatformCpu() {}

    public static PlatformCpu get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sets where the number comes from. The source may block or throw, and returns 0 if the platform promises nothing. */
    public void readWith(DoubleSupplier processors) {
        source = processors;
    }

    DoubleSupplier source() {
        return source;
    }

    /** ECS names its endpoint for metadata in the environment of each container. */
    static double ofEcsTask(Map<String, String> environment) {
        String endpoint = environment.get("ECS_CONTAINER_METADATA_URI_V4");
        if (endpoint == null) {
            return 0;
        }
        try {
            URLConnection connection = URI.create(endpoint + "/task").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream answer = connection.getInputStream()) {
                return new ObjectMapper().readTree(answer).at("/Limits/CPU").asDouble();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
