package io.swell.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Replicas have 200 slots, and requests are late after 1 s. */
class SteeredPoolTest {

    private static final Conditions CONDITIONS = new Conditions(200, Duration.ZERO, Duration.ofSeconds(1), 1, 9, 0);

    private final Agenda agenda = new Agenda();

    @Test
    void deploymentsOnOneNodeShareItsCores() {
        Cores node = new Cores(2, agenda);
        Cores.Tenant ofSmall = node.newTenant();
        SteeredPool small = pool(together(1).computing(1), CONDITIONS, Routing.RANDOM);
        SteeredPool large = pool(together(3).computing(1), CONDITIONS, Routing.RANDOM);
        small.add(ofSmall, 0);
        large.add(node.newTenant(), 0);
        agenda.playUntil(4);

        assertThat(ofSmall.take(4)).isEqualTo(new Cores.Use(0.25, 0.25, 0.5));
        assertThat(small.outcome("small").waitMax()).isEqualTo(1);
        assertThat(large.outcome("large").waitP50()).isEqualTo(1);
    }

    @Test
    void requestsComputeAtAnyPointOfTheirTime() {
        Cores.Tenant node = new Cores(200, agenda).newTenant();
        pool(together(200).computing(0.01), CONDITIONS, Routing.RANDOM).add(node, 0);

        for (double until = 0.25; until <= 1; until += 0.25) {
            agenda.playUntil(until);
            assertThat(node.take(until).cpu()).isCloseTo(2, within(0.7));
        }
    }

    @Test
    void theLessARouterSeesTheMoreRequestsAreLate() {
        double proxy = late(Routing.LEAST_BUSY, 1);
        double oneCaller = late(Routing.TWO_CHOICES, 1);
        double manyCallers = late(Routing.TWO_CHOICES, 16);
        double service = late(Routing.RANDOM, 1);

        assertThat(new double[] {proxy, oneCaller, manyCallers, service})
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(service)
                .as("a queue of one server at 75 %, with a mean response of 2 s")
                .isBetween(0.3, 0.5);
    }

    @Test
    void reportsOfTheLoadEvenOutNodesWithUnequalNumbersOfReplicas() {
        assertThat(lateOnUnequalNodes(Routing.BY_NODE)).isLessThan(0.01);
        assertThat(lateOnUnequalNodes(Routing.TWO_CHOICES)).isGreaterThan(0.05);
    }

    /** Nodes of four CPUs with four, four and one replica, which are 65 % busy together. */
    private static double lateOnUnequalNodes(Routing routing) {
        Agenda own = new Agenda();
        Trace trace = Traces.poisson(39, 20_000, 1, new SplittableRandom(1)).computing(0.2);
        Conditions conditions = new Conditions(100, Duration.ZERO, Duration.ofMillis(500), 0, 9, 0).withHandles(16);
        SteeredPool pool = new SteeredPool(trace, conditions, routing, own, new FixedSize());
        List<Cores.Tenant> nodes =
                Stream.generate(() -> new Cores(4, own).newTenant()).limit(3).toList();
        for (int replica = 0; replica < 9; replica++) {
            pool.add(nodes.get(replica / 4), 0);
        }
        while (!pool.isDone()) {
            own.playUntil(own.now() + 1);
            nodes.forEach(node -> node.take(own.now()));
        }
        return pool.outcome("mixed").violationRate();
    }

    @Test
    void aColdReplicaIsOfferedFewerRequests() {
        Trace trace = Traces.even(100, 1_000, 0.001);
        SteeredPool pool = pool(trace, CONDITIONS.withWarmUp(Duration.ofHours(1)), Routing.TWO_CHOICES);
        Cores.Tenant cold = new Cores(1, agenda).newTenant();
        Cores.Tenant warm = new Cores(1, agenda).newTenant();
        pool.add(cold, 3_600);
        pool.add(warm, 0);
        agenda.playUntil(10);

        // It is five times slower, and takes part in a quarter of the choices.
        assertThat(cold.take(10).calls() / 5 / warm.take(10).calls()).isCloseTo(1.0 / 7, within(0.05));
    }

    /** On eight nodes of one CPU, which are 75 % busy. */
    private static double late(Routing routing, int callers) {
        Agenda own = new Agenda();
        Trace trace = Traces.poisson(12, 30_000, 0.5, new SplittableRandom(1)).computing(0.5);
        SteeredPool pool = new SteeredPool(trace, CONDITIONS.withHandles(callers), routing, own, new FixedSize());
        for (int node = 0; node < 8; node++) {
            pool.add(new Cores(1, own).newTenant(), 0);
        }
        own.playUntil(10_000);
        return pool.outcome("it").violationRate();
    }

    private SteeredPool pool(Trace trace, Conditions conditions, Routing routing) {
        return new SteeredPool(trace, conditions, routing, agenda, new FixedSize());
    }

    /** Requests of 1 s that all arrive at the start. */
    private static Trace together(int requests) {
        Trace.Builder trace = new Trace.Builder();
        for (int i = 0; i < requests; i++) {
            trace.add(0, 1);
        }
        return trace.build();
    }
}
