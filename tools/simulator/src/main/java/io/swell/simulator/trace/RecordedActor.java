package io.swell.simulator.trace;

import io.swell.shared.protocol.hosts.ActorUse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the hosts in a recording have measured of a deployment's actor. */
public final class RecordedActor {

    private final ActorUse usual;
    private final NavigableMap<Double, ActorUse> withLanes;

    /** @param readings by their time in the trace */
    public RecordedActor(Map<Double, ActorUse> readings) {
        List<ActorUse> ofUsualKind = readings.values().stream()
                .filter(ActorUse::isKnown)
                .sorted(Comparator.comparingInt(ActorUse::lanes).thenComparingDouble(ActorUse::seconds))
                .collect(Collectors.groupingBy(ActorUse::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparing(
                                (List<ActorUse> ofKind) -> ofKind.getFirst().showsItsKind())
                        .thenComparingInt(List::size))
                .orElse(List.of(ActorUse.NONE));
        this.usual = ofUsualKind.get(ofUsualKind.size() / 2);
        this.withLanes = new TreeMap<>(readings);
        withLanes.values().removeIf(each -> each.lanes() == 0);
    }

    /** The middle reading of the most frequent kind; {@link ActorUse#NONE} if the handler is no actor. */
    public ActorUse usual() {
        return usual;
    }

    /** A caller's span, with {@linkplain ActorUse#laneSeconds the actor's own time}. Readings lag, so the next one counts. */
    public RecordedSpan withOwnTime(RecordedSpan span) {
        if (!usual.letsRequestsWait()) {
            return span;
        }
        ActorUse next = Objects.requireNonNullElse(withLanes.ceilingEntry(span.to()), withLanes.lastEntry())
                .getValue();
        return new RecordedSpan(
                span.from(),
                span.to(),
                span.arrivals(),
                span.ends(),
                span.ends() * next.withLanes(usual.lanes()).laneSeconds());
    }
}
