package io.swell.controller.autoscaling.load;

/** Requests of one deployment, counted since the controller started. Counters never fall. */
public interface RequestCounts {

    /** For a deployment whose requests are not counted. */
    RequestCounts NONE = new RequestCounts() {
        @Override
        public long arrivals() {
            return 0;
        }

        @Override
        public long ends() {
            return 0;
        }

        @Override
        public long lateWaits() {
            return 0;
        }
    };

    long arrivals();

    /** Requests that ended, successful or not. */
    long ends();

    /** Requests that waited longer than {@code slo.wait}. */
    long lateWaits();

    /** Requests that succeeded. */
    default long answers() {
        return ends();
    }
}
