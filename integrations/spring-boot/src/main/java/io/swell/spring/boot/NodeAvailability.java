package io.swell.spring.boot;

import io.swell.Swell;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/** Makes Spring's readiness and liveness states follow those of the Swell node. Actuator's probes read this. */
final class NodeAvailability extends ApplicationAvailabilityBean {

    private volatile @Nullable Swell swell;

    void follow(Swell started) {
        swell = started;
    }

    @Override
    public <S extends AvailabilityState> @Nullable S getState(Class<S> type) {
        S own = super.getState(type);
        Swell node = swell;
        if (node == null) {
            return own;
        }
        if (own == ReadinessState.ACCEPTING_TRAFFIC
                && node.condition().whyNotReady().isPresent()) {
            return type.cast(ReadinessState.REFUSING_TRAFFIC);
        }
        if (own == LivenessState.CORRECT && node.condition().whyNotAlive().isPresent()) {
            return type.cast(LivenessState.BROKEN);
        }
        return own;
    }
}
