package io.swell.simulator.swell;

import java.util.List;
import java.util.SplittableRandom;

/**
 * A service or a server, its load, and one bad minute. The load rises to its full rate within the first {@code rampSeconds}.
 *
 * @param waitSeconds for which a call holds its dependency, on average
 * @param size of a pool or quota
 * @param isPerNode whether the replicas of a node share that, as they do a Spring bean
 * @param patienceSeconds after which a call that waits for a pool fails
 * @param heapPerCall share of a node's heap
 */
record Story(
        boolean isServer,
        Age age,
        Code code,
        Incident incident,
        double rate,
        double cpuSeconds,
        double waitSeconds,
        int size,
        boolean isPerNode,
        double patienceSeconds,
        double heapPerCall,
        double errorShare,
        double rampSeconds,
        double incidentSeconds,
        boolean stopsAtBottleneck,
        long seed) {

    enum Code {
        WAITING,
        COMPUTING,
        /** Once a minute, many quick calls come among the slow ones. */
        MIXED,
        POOL,
        LOCK,
        /** Its dependency refuses calls beyond a number. */
        QUOTA,
        MEMORY,
        /** A call takes a second connection while it holds one. */
        NESTED
    }

    enum Incident {
        NONE,
        STALL,
        SLOWDOWN,
        OUTAGE,
        BURST,
        FULL_CACHE,
        /** Calls keep their connections, on new nodes too, until the pools take them back. */
        LEAK
    }

    /** Of the policy when the incident begins. */
    enum Age {
        MINUTE(60),
        /** A {@link CalmDay} is put in at {@link #DAY_AT}. */
        DAY(400);

        final int incidentAt;

        Age(int incidentAt) {
            this.incidentAt = incidentAt;
        }
    }

    /** A minute after the longest ramp. */
    static final int DAY_AT = 310;

    /** How many times as long the dependency takes in a slowdown. */
    static final int SLOWER = 5;

    /** Without a limit on its threads, other code would fail for its own reasons. */
    private static final List<Code> OF_SERVERS =
            List.of(Code.WAITING, Code.COMPUTING, Code.MIXED, Code.POOL, Code.POOL);

    /** Time for several nodes to start one after the other. */
    private static final double LASTING_SECONDS = 150;

    static Story ofService(long seed, Age age) {
        SplittableRandom random = new SplittableRandom(seed);
        Code code = Code.values()[random.nextInt(Code.values().length)];
        List<Incident> all = List.of(Incident.values());
        return draw(false, age, code, all.get(random.nextInt(all.indexOf(Incident.LEAK))), random, seed);
    }

    /** Twenty seeds in a row give each kind of code each incident. */
    static Story ofServer(long seed, Age age) {
        Incident incident = List.of(Incident.STALL, Incident.SLOWDOWN, Incident.OUTAGE, Incident.BURST)
                .get((int) (seed % 4));
        return draw(
                true,
                age,
                OF_SERVERS.get((int) (seed % OF_SERVERS.size())),
                incident,
                new SplittableRandom(seed),
                seed);
    }

    static Story ofLeak(long seed, Age age) {
        return draw(seed % 2 == 1, age, Code.POOL, Incident.LEAK, new SplittableRandom(seed), seed);
    }

    private static Story draw(
            boolean isServer, Age age, Code code, Incident incident, SplittableRandom random, long seed) {
        double wait = switch (code) {
            case COMPUTING -> 0.001;
            case LOCK, NESTED -> between(random, 0.02, 0.1);
            default -> between(random, 0.08, 1.5);
        };
        double cpu = code == Code.COMPUTING ? between(random, 0.03, 0.3) : wait * between(random, 0.002, 0.03);
        double concurrency = switch (code) {
            case COMPUTING, LOCK, NESTED -> between(random, 0.5, 3);
            default -> between(random, 2, 40);
        };
        boolean lasts = incident == Incident.LEAK || (isServer && incident == Incident.SLOWDOWN);
        return new Story(
                isServer,
                age,
                code,
                incident,
                Math.min(150, concurrency / (cpu + wait)),
                cpu,
                wait,
                code == Code.LOCK ? 1 : code == Code.NESTED ? 10 : (int) between(random, 8, 30),
                code == Code.POOL && (isServer || random.nextBoolean()),
                code == Code.LOCK ? 1e6 : code == Code.NESTED || random.nextInt(3) == 0 ? 30 : between(random, 1, 5),
                code == Code.MEMORY ? between(random, 0.003, 0.02) : 0,
                random.nextInt(4) == 0 ? between(random, 0.005, 0.1) : 0,
                Math.min(between(random, 10, 250), age.incidentAt / 1.6),
                lasts ? LASTING_SECONDS : between(random, 5, 40),
                random.nextInt(4) == 0 && !isServer,
                seed);
    }

    /** Uniform on a logarithmic scale. */
    private static double between(SplittableRandom random, double least, double most) {
        return least * Math.pow(most / least, random.nextDouble());
    }

    /** Whether calls wait at a lock, or in a pool that hosts do not recognise by its stack. A third of the pools are such. */
    boolean waitsUnseen() {
        return code == Code.LOCK || ((code == Code.POOL || code == Code.NESTED) && seed % 3 == 0 && !isServer);
    }

    Story withoutIncident() {
        return calmFor(incidentSeconds);
    }

    /** With a calm time of this length in place of the incident. */
    Story calmFor(double seconds) {
        return new Story(
                isServer,
                age,
                code,
                Incident.NONE,
                rate,
                cpuSeconds,
                waitSeconds,
                size,
                isPerNode,
                patienceSeconds,
                heapPerCall,
                errorShare,
                rampSeconds,
                seconds,
                stopsAtBottleneck,
                seed);
    }

    double incidentAt() {
        return age.incidentAt;
    }

    /** Until then calls arrive. */
    double seconds() {
        return incidentEnd() + 240;
    }

    double incidentEnd() {
        return incidentAt() + incidentSeconds;
    }

    boolean has(Incident kind, double now) {
        return incident == kind && now >= incidentAt() && now < incidentEnd();
    }

    double rateAt(double now) {
        return rate * Math.min(1, 0.2 + 0.8 * now / rampSeconds) * (has(Incident.BURST, now) ? 3 : 1);
    }

    /** The share of a node's heap that is not the calls'. A cache fills within half a minute, and stays. */
    double residentHeap(double now) {
        return incident == Incident.FULL_CACHE
                ? 0.15 + 0.45 * Math.max(0, Math.min(1, (now - incidentAt()) / 30))
                : 0.15;
    }
}
