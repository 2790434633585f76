package io.swell.spring.health;

import io.swell.NodeBuilder;
import io.swell.spring.NodeCustomizer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/** What the application says about itself: its states of availability, and Actuator's groups {@code liveness} and {@code readiness}. */
public final class ApplicationHealth implements ApplicationListener<AvailabilityChangeEvent<?>>, NodeCustomizer {

    /** Actuator has this from the application already. */
    public static final String REFUSES = "the application refuses traffic";

    private final ApplicationContext context;
    private final HealthGroup livenessGroup;
    private final HealthGroup readinessGroup;
    private volatile @Nullable LivenessState liveness;
    private volatile @Nullable ReadinessState readiness;
    private volatile boolean isClosing;

    public ApplicationHealth(ApplicationContext context) {
        this.context = context;
        this.livenessGroup = new HealthGroup(context, "liveness");
        this.readinessGroup = new HealthGroup(context, "readiness");
    }

    /** Pools and shared ports follow the state too. The groups may query a database, so only a probe asks them. */
    @Override
    public void customize(NodeBuilder node) {
        node.readiness(this::whyRefusing).onProbes(this::whyNotAlive, this::whyNotReady);
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() instanceof LivenessState state) {
            liveness = state;
        } else if (event.getState() instanceof ReadinessState state) {
            if (isOfClosingContext()) {
                isClosing |= context.equals(event.getSource());
            } else {
                readiness = state;
            }
        }
    }

    /**
     * Spring Boot refuses traffic as the first step of closing, before the context shows it. But a pool's last node serves until it has a
     * successor, so the node decides when it stops being ready.
     */
    private static boolean isOfClosingContext() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("doClose")
                        && frame.getClassName().startsWith("org.springframework.boot.")));
    }

    private Optional<String> whyRefusing() {
        return readiness == ReadinessState.REFUSING_TRAFFIC ? Optional.of(REFUSES) : Optional.empty();
    }

    CompletableFuture<Optional<String>> whyNotAlive() {
        if (liveness == LivenessState.BROKEN) {
            return CompletableFuture.completedFuture(Optional.of("the application says that it is broken"));
        }
        return liveness == null || isClosing
                ? CompletableFuture.completedFuture(Optional.empty())
                : livenessGroup.check();
    }

    CompletableFuture<Optional<String>> whyNotReady() {
        if (readiness == null) {
            // Without a web server, a runner may be the application's work, and never return.
            boolean serves = context.getEnvironment().containsProperty("local.server.port");
            return CompletableFuture.completedFuture(
                    serves ? Optional.of("the application is starting") : Optional.empty());
        }
        Optional<String> refusal = whyRefusing();
        return refusal.isPresent() || isClosing ? CompletableFuture.completedFuture(refusal) : readinessGroup.check();
    }
}
