package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.nodes.machines.NodeCommand.Call;
import io.swell.controller.nodes.machines.ProviderAnswer.Method;
import io.swell.provider.NodeListing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the provider of a pool is called, and with what. One call is under way at a time, and a count is only changed right
 * after it was listed, so an order never builds on a number that an earlier call has changed.
 */
public final class ProviderLine {

    /** A listing that is older is renewed before a count is derived from it. */
    private static final long FRESH_MICROS = Times.SECOND / 2;

    private static final long REPEAT_MICROS = Times.SECOND;
    private static final long LONGEST_PAUSE_MICROS = Times.MINUTE;

    /** Nothing is ordered without a listing, so it is repeated sooner than other calls. */
    private static final long LONGEST_LIST_PAUSE_MICROS = 15 * Times.SECOND;

    /** Longer than a few throttled calls. */
    private static final long DOWN_MICROS = 20 * Times.SECOND;

    /** A node must have been busy, or idle, for so long before the platform is told; short requests come and go. */
    private static final long STEADY_MICROS = 10 * Times.SECOND;

    /** In one call, which the next order has to wait for. */
    private static final int MOST_PROTECTED = 10;

    /** A method that fails, and when it may be called again. */
    private record Failing(String cause, int times, long untilMicros) {}

    /**
     * What a call may do to the count.
     *
     * @param mayChange false if the pool is only listed
     */
    record Limits(boolean mayChange, int minimum, boolean isAtMaximum) {}

    private record Busy(boolean isBusy, long sinceMicros) {}

    private final String pool;
    private final MachineTracker machines;
    private final OrderBackoff backoff;
    private final Map<Method, Failing> failing = new EnumMap<>(Method.class);
    private final Map<String, Busy> busy = new HashMap<>();
    private final Map<String, Boolean> told = new HashMap<>();
    private @Nullable Call underWay;
    private @Nullable NodeListing listing;
    /** Why another cluster may be using the machines; empty if none can. */
    private String doubt = "";

    private boolean isSuspended;

    private long pollMicros;
    private long listings;
    /** Since when a listing has been asked for in vain. */
    private long unlistedMicros = Long.MAX_VALUE;
    /** After a refused order, half its size: the provider may have a limit that it does not name. */
    private int largestOrder = Integer.MAX_VALUE;

    private int orderSize;
    private boolean refusesOrders;
    private long answeredMicros;
    private long repeatMicros = Long.MIN_VALUE;

    ProviderLine(String pool, long pollMicros, MachineTracker machines, OrderBackoff backoff) {
        this.pool = pool;
        this.pollMicros = pollMicros;
        this.machines = machines;
        this.backoff = backoff;
    }

    /** The latest listing; empty before the first, while listing fails, and while suspended. */
    public Optional<NodeListing> listing() {
        return isSuspended() ? Optional.empty() : Optional.ofNullable(listing);
    }

    /** Makes no call while there is a reason, unless the pool may grow nevertheless. */
    public void suspend(String why, boolean mayGrow, long now) {
        if (isInDoubt() && why.isEmpty()) {
            machines.restartTimeouts(now);
        }
        listing = isSuspended ? null : listing;
        doubt = why;
        isSuspended = isInDoubt() && !mayGrow;
    }

    public boolean isSuspended() {
        return isSuspended;
    }

    boolean isInDoubt() {
        return !doubt.isEmpty();
    }

    void pollEvery(long micros) {
        pollMicros = micros;
    }

    /** How many listings have come. */
    long listings() {
        return listings;
    }

    /** For how long there has been no listing, although one was asked for. */
    long unlistedMicros(long now) {
        return unlistedMicros == Long.MAX_VALUE ? 0 : now - unlistedMicros;
    }

    /** Whether a call is under way that may lower the count. */
    boolean isLowering() {
        return underWay != null
                && (!underWay.remove().isEmpty() || underWay.cancelTo().isPresent());
    }

    /** Whether listings have failed for so long that no removal goes on. */
    public boolean isDown(long now) {
        return unlistedMicros(now) >= DOWN_MICROS;
    }

    boolean cannotList() {
        return failing.containsKey(Method.LIST);
    }

    /**
     * The call to make now, if any.
     *
     * @param more nodes to order
     */
    Optional<Call> next(int more, Limits limits, long now) {
        if (underWay != null || isSuspended() || isPaused(Method.LIST, now)) {
            return Optional.empty();
        }
        NodeListing known = listing;
        Call onlyList = new Call(pool, OptionalInt.empty(), OptionalInt.empty(), List.of(), Map.of());
        if (known == null) {
            underWay = onlyList;
            unlistedMicros = Math.min(unlistedMicros, now);
            return Optional.of(onlyList);
        }
        boolean mayChange = limits.mayChange();
        boolean mayRepeat = mayChange && now >= repeatMicros && known.rollout().isEmpty();
        boolean grows = mayChange && more > 0;
        List<String> removed = mayRepeat && !isPaused(Method.REMOVE, now) ? toRemove(known, limits) : List.of();
        int cancelTo = Math.max(known.ordered() - machines.orders.toCancel(), limits.minimum() + removed.size());
        boolean cancels = mayRepeat && !grows && cancelTo < known.ordered() && !isPaused(Method.CANCEL, now);
        int size = Math.min(more, largestOrder);
        // Someone else may have lowered the count below the nodes that exist; raising it to their number would add
        // none.
        int growTo = Math.max(known.ordered(), machines.live()) + size;
        boolean isFresh = now - answeredMicros <= FRESH_MICROS;
        Call call = (grows || cancels) && !isFresh
                ? onlyList
                : new Call(
                        pool,
                        grows ? OptionalInt.of(growTo) : OptionalInt.empty(),
                        cancels ? OptionalInt.of(cancelTo) : OptionalInt.empty(),
                        removed,
                        mayChange && !isPaused(Method.PROTECT, now) ? toProtect(now) : Map.of());
        if (call.equals(onlyList) && !grows && !cancels && now - answeredMicros < pollMicros) {
            return Optional.empty();
        }
        if (call.growTo().isPresent()) {
            orderSize = size;
            machines.orders.placed(size, growTo, now);
        }
        terminations(call).forEach(Termination::asked);
        underWay = call;
        return Optional.of(call);
    }

    /** The count stays at the minimum or above, unless a node must first make room for its replacement. */
    private List<String> toRemove(NodeListing known, Limits limits) {
        boolean mustMakeRoom = limits.isAtMaximum() || refusesOrders || machines.orders.areStuck();
        int aboveMinimum = Math.max(known.ordered(), machines.live()) - limits.minimum();
        return machines.all().stream()
                .filter(TrackedMachine::isToRemove)
                .limit(Math.max(mustMakeRoom ? 1 : 0, aboveMinimum))
                .map(TrackedMachine::id)
                .toList();
    }

    private Stream<Termination> terminations(Call call) {
        return call.remove().stream()
                .flatMap(id -> Stream.ofNullable(machines.find(id)))
                .map(TrackedMachine::termination);
    }

    private Map<String, Boolean> toProtect(long now) {
        busy.keySet().removeIf(id -> machines.find(id) == null);
        told.keySet().retainAll(busy.keySet());
        Map<String, Boolean> changes = new TreeMap<>();
        for (TrackedMachine machine : machines.all()) {
            HostState host = machine.host();
            if (host != null && !machine.isEnding()) {
                Busy state = busy.merge(
                        machine.id(),
                        new Busy(host.node().requestsAtRisk() > 0, now),
                        (before, present) -> before.isBusy() == present.isBusy() ? before : present);
                if (changes.size() < MOST_PROTECTED
                        && now - state.sinceMicros() >= STEADY_MICROS
                        && !Boolean.valueOf(state.isBusy()).equals(told.get(machine.id()))) {
                    changes.put(machine.id(), state.isBusy());
                }
            }
        }
        return changes;
    }

    public void answered(ProviderAnswer answer, long now) {
        Call call = underWay;
        if (call == null) {
            return;
        }
        underWay = null;
        answeredMicros = now;
        terminations(call).forEach(termination -> termination.answered(now));
        String refused = answer.failures().get(Method.GROW);
        if (call.growTo().isPresent()) {
            refusesOrders = refused != null;
            largestOrder = refused != null && orderSize > 1 ? orderSize / 2 : Integer.MAX_VALUE;
        }
        if (refused != null) {
            machines.orders.refused(orderSize);
            if (orderSize == 1) {
                backoff.failed("requesting nodes failed: " + ProviderText.shortened(refused), now);
            }
        }
        if (!call.remove().isEmpty() || call.cancelTo().isPresent()) {
            repeatMicros = now + REPEAT_MICROS;
        }
        if (!answer.failures().containsKey(Method.PROTECT)) {
            told.putAll(call.protect());
        }
        listing = answer.listing().orElse(null);
        answer.listing().ifPresent(listed -> {
            listings++;
            unlistedMicros = Long.MAX_VALUE;
            machines.listed(listed, now);
        });
        note(Method.LIST, true, answer, now);
        note(Method.CANCEL, call.cancelTo().isPresent() || machines.orders.toCancel() == 0, answer, now);
        boolean rollsOut = listing != null && !listing.rollout().isEmpty();
        boolean awaitsRemoval = machines.all().stream().anyMatch(machine -> machine.isToRemove() || machine.isStuck());
        note(Method.REMOVE, !call.remove().isEmpty() || !awaitsRemoval || rollsOut, answer, now);
        note(Method.PROTECT, !call.protect().isEmpty() || machines.all().isEmpty(), answer, now);
    }

    /** @param isSettled whether the method was called, or need not be any more */
    private void note(Method method, boolean isSettled, ProviderAnswer answer, long now) {
        String cause = answer.failures().get(method);
        if (cause != null) {
            Failing before = failing.get(method);
            int times = before == null ? 1 : before.times() + 1;
            long longest = method == Method.LIST ? LONGEST_LIST_PAUSE_MICROS : LONGEST_PAUSE_MICROS;
            failing.put(
                    method,
                    new Failing(
                            ProviderText.shortened(cause), times, now + Times.pause(times, REPEAT_MICROS, longest)));
        } else if (isSettled) {
            failing.remove(method);
        }
    }

    private boolean isPaused(Method method, long now) {
        Failing failure = failing.get(method);
        return failure != null && now < failure.untilMicros();
    }

    public List<String> troubles() {
        if (isSuspended()) {
            return List.of(doubt);
        }
        List<String> troubles = new ArrayList<>(isInDoubt() ? List.of(doubt) : List.of());
        failing.forEach((method, failure) -> troubles.add(
                "the provider fails to " + method.name().toLowerCase(Locale.ROOT) + ": " + failure.cause()));
        return troubles;
    }
}
