package io.swell.controller.fleet.hosts;

import static io.swell.controller.fleet.hosts.Micros.NEVER;

import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;

/**
 * The state of a replica: Starting → Running → Draining → Stopped, or directly to Stopped. There is a method for each
 * possible change. {@code orderDueMicros} is when the order that belongs to the state must be sent (again); never once
 * the host reports its effect. An acknowledgement of the order would not say what became of it.
 */
public sealed interface ReplicaLife {

    long orderDueMicros();

    /** The order was sent; it is due again at that time unless the host reports its effect. */
    ReplicaLife orderSent(long dueAgainMicros);

    /** Whether its host has ever reported it. Only then is it gone if it is missing in an inventory. */
    boolean wasShown();

    /**
     * The state after a report of its host.
     *
     * @param drainDeadlineMicros for a replica that drains without an order
     */
    ReplicaLife seen(ObservedReplica observed, long now, long drainDeadlineMicros);

    /** Ordered to start. */
    record Starting(long orderDueMicros) implements ReplicaLife {

        public Starting shown() {
            return new Starting(NEVER);
        }

        Running toRunning(long now) {
            return new Running(now);
        }

        public Stopped toStopped(long now, String reason) {
            return wasShown() ? Stopped.seen(now, reason) : Stopped.unseen(now, reason);
        }

        @Override
        public Starting orderSent(long dueAgainMicros) {
            return new Starting(dueAgainMicros);
        }

        @Override
        public boolean wasShown() {
            return orderDueMicros == NEVER;
        }

        @Override
        public ReplicaLife seen(ObservedReplica observed, long now, long drainDeadlineMicros) {
            return switch (observed.phase()) {
                case STARTING -> shown();
                case RUNNING -> toRunning(now);
                case DRAINING, DRAINED -> toRunning(now).seen(observed, now, drainDeadlineMicros);
                case START_FAILED, CRASHED -> shown().toStopped(now, endOf(observed));
            };
        }
    }

    /** Serves. */
    record Running(long sinceMicros) implements ReplicaLife {

        public Draining toDraining(long now, long deadlineMicros, String reason) {
            return new Draining(now, deadlineMicros, reason);
        }

        /** It ended by itself; its host must only remove it. */
        public Stopped toStopped(long now, String reason) {
            return Stopped.seen(now, reason);
        }

        @Override
        public long orderDueMicros() {
            return NEVER;
        }

        @Override
        public Running orderSent(long dueAgainMicros) {
            return this;
        }

        @Override
        public boolean wasShown() {
            return true;
        }

        @Override
        public ReplicaLife seen(ObservedReplica observed, long now, long drainDeadlineMicros) {
            return switch (observed.phase()) {
                case STARTING, RUNNING -> this;
                case DRAINING ->
                    toDraining(now, drainDeadlineMicros, "its node drains it").shown();
                case DRAINED, START_FAILED, CRASHED -> toStopped(now, endOf(observed));
            };
        }
    }

    /** Finishes its requests. The deadline counts from the first order: it received no requests since then. */
    record Draining(long orderDueMicros, long deadlineMicros, String reason) implements ReplicaLife {

        public Draining shown() {
            return new Draining(NEVER, deadlineMicros, reason);
        }

        public Stopped toStopped(long now, String why) {
            return Stopped.seen(now, why);
        }

        @Override
        public Draining orderSent(long dueAgainMicros) {
            return new Draining(dueAgainMicros, deadlineMicros, reason);
        }

        @Override
        public boolean wasShown() {
            return true;
        }

        @Override
        public ReplicaLife seen(ObservedReplica observed, long now, long drainDeadlineMicros) {
            return switch (observed.phase()) {
                case STARTING, RUNNING -> this;
                case DRAINING -> shown();
                case DRAINED, START_FAILED, CRASHED -> toStopped(now, endOf(observed));
            };
        }
    }

    /**
     * Must be stopped and removed; gone when its host no longer reports it.
     *
     * @param ordersLeft how often the order is repeated: without limit, unless the host has never reported the replica.
     *     Then there may be nothing to stop, and no effect to report
     */
    record Stopped(long orderDueMicros, int ordersLeft, String reason) implements ReplicaLife {

        private static final int UNLIMITED = Integer.MAX_VALUE;
        private static final int ORDERS_TO_THE_UNSEEN = 2;

        public static Stopped seen(long now, String reason) {
            return new Stopped(now, UNLIMITED, reason);
        }

        public static Stopped unseen(long now, String reason) {
            return new Stopped(now, ORDERS_TO_THE_UNSEEN, reason);
        }

        /** Whether all orders were sent, and the last one had time to take effect. */
        public boolean isOver(long now) {
            return ordersLeft == 0 && orderDueMicros <= now;
        }

        /** Its host was unreachable: orders since then may be lost. */
        public Stopped anew() {
            return wasShown() ? this : new Stopped(orderDueMicros, ORDERS_TO_THE_UNSEEN, reason);
        }

        @Override
        public Stopped orderSent(long dueAgainMicros) {
            return new Stopped(dueAgainMicros, wasShown() ? UNLIMITED : ordersLeft - 1, reason);
        }

        @Override
        public boolean wasShown() {
            return ordersLeft == UNLIMITED;
        }

        @Override
        public Stopped seen(ObservedReplica observed, long now, long drainDeadlineMicros) {
            return new Stopped(orderDueMicros, UNLIMITED, reason);
        }
    }

    /**
     * The first state of a replica that another controller started.
     *
     * @param runningSinceMicros assumed start of a running replica
     */
    static ReplicaLife adopted(ObservedReplica observed, long now, long runningSinceMicros, long drainDeadlineMicros) {
        return switch (observed.phase()) {
            case STARTING -> new Starting(NEVER);
            case RUNNING -> new Running(runningSinceMicros);
            case DRAINING, DRAINED, START_FAILED, CRASHED ->
                new Running(runningSinceMicros).seen(observed, now, drainDeadlineMicros);
        };
    }

    private static String endOf(ObservedReplica observed) {
        return switch (observed.phase()) {
            case START_FAILED -> "failed to start: " + observed.detail();
            case CRASHED -> "crashed: " + observed.detail();
            case STARTING, RUNNING, DRAINING, DRAINED -> "has finished";
        };
    }
}
