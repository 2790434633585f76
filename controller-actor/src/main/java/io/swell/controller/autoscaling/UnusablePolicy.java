package io.swell.controller.autoscaling;

import java.io.Serial;

/**
 * Stands in for a configured policy that does not exist or cannot be created. It fails at each decision, so the deployment keeps its
 * replicas, and other deployments are not affected.
 *
 * @param cause says what is wrong with the configured name
 */
record UnusablePolicy(String cause) implements AutoscalingPolicy {

    @Override
    public double desiredReplicas(AutoscalingContext context) {
        throw new Unusable(cause);
    }

    private static final class Unusable extends RuntimeException {

        @Serial
        private static final long serialVersionUID = 1L;

        Unusable(String cause) {
            super(cause, null, false, false);
        }

        /** Without the class name, since operators read it. */
        @Override
        @SuppressWarnings("OverrideThrowableToString")
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
