package io.swell.node.remoting;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import com.typesafe.config.Config;
import io.swell.shared.text.Failures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Tells whether strangers can reach the cluster's port, if the platform knows. Without TLS, that port has no authentication. */
public final class PortExposure implements Extension {

    private static final ExtensionId<PortExposure> ID = new ExtensionId<>() {
        @Override
        public PortExposure createExtension(ActorSystem<?> system) {
            return new PortExposure(system.settings().config());
        }
    };

    private static final CompletionStage<Optional<String>> NONE = CompletableFuture.completedFuture(Optional.empty());

    private final Config artery;
    private volatile IntFunction<CompletionStage<Optional<String>>> platform = port -> NONE;

    PortExposure(Config config) {
        this.artery = config.getConfig("akka.remote.artery");
    }

    public static PortExposure get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Sets what tells why a port is open, and how to close it. It must not block. */
    public void examineWith(IntFunction<CompletionStage<Optional<String>>> whyOpen) {
        platform = whyOpen;
    }

    /** The problem and its fix; empty if the port is closed, or if the platform has no rules to read. Never fails. */
    public CompletionStage<Optional<String>> finding() {
        if (artery.getString("transport").equals("tls-tcp")) {
            return NONE;
        }
        int port = artery.getInt("canonical.port");
        String subject = "port " + port + " gives full control of the cluster, and ";
        return platform.apply(port)
                .thenApply(opening ->
                        opening.map(why -> subject + "is open, since " + why + ", or switch on TLS between nodes"))
                .exceptionally(failure -> Optional.of(subject + "may be open ("
                        + Failures.unwrap(failure).getMessage() + "): let the node list network policies"));
    }
}
