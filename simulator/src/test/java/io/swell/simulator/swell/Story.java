package io.swell.simulator.swell;

import java.util.SplittableRandom;

/**
 * A service, its load, and one bad minute. The load rises to its full rate within the first {@code rampSeconds}.
 *
 * @param waitSeconds for which a call holds its dependency, on average
 * @param size of a pool or quota
 * @param isPerNode whether the replicas of a node share that, as they do a Spring bean
 * @param patienceSeconds after which a call that waits for a pool fails
 * @param heapPerCall share of a node's heap
 */
record Story(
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
        FULL_CACHE
    }

    static final int INCIDENT_AT = 300;
    static final int SECONDS = 600;

    static Story draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Code code = Code.values()[random.nextInt(Code.values().length)];
        Incident incident = Incident.values()[random.nextInt(Incident.values().length)];
        double wait =
                switch (code) {
                    case COMPUTING -> 0.001;
                    case LOCK, NESTED -> between(random, 0.02, 0.1);
                    default -> between(random, 0.08, 1.5);
                };
        double cpu = code == Code.COMPUTING ? between(random, 0.03, 0.3) : wait * between(random, 0.002, 0.03);
        double concurrency =
                switch (code) {
                    case COMPUTING, LOCK, NESTED -> between(random, 0.5, 3);
                    default -> between(random, 2, 40);
                };
        return new Story(
                code,
                incident,
                Math.min(150, concurrency / (cpu + wait)),
                cpu,
                wait,
                code == Code.LOCK ? 1 : code == Code.NESTED ? 10 : (int) between(random, 8, 30),
                code == Code.POOL && random.nextBoolean(),
                code == Code.LOCK ? 1e6 : code == Code.NESTED || random.nextInt(3) == 0 ? 30 : between(random, 1, 5),
                code == Code.MEMORY ? between(random, 0.003, 0.02) : 0,
                random.nextInt(4) == 0 ? between(random, 0.005, 0.1) : 0,
                between(random, 10, 250),
                between(random, 5, 40),
                random.nextInt(4) == 0,
                seed);
    }

    /** Uniform on a logarithmic scale. */
    private static double between(SplittableRandom random, double least, double most) {
        return least * Math.pow(most / least, random.nextDouble());
    }

    /** Whether calls wait at a lock, or in a pool that hosts do not recognise by its stack. A third of the pools are such. */
    boolean waitsUnseen() {
        return code == Code.LOCK || ((code == Code.POOL || code == Code.NESTED) && seed % 3 == 0);
    }

    Story withoutIncident() {
        return new Story(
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
                incidentSeconds,
                stopsAtBottleneck,
                seed);
    }

    double incidentEnd() {
        return INCIDENT_AT + incidentSeconds;
    }

    boolean has(Incident kind, double now) {
        return incident == kind && now >= INCIDENT_AT && now < incidentEnd();
    }

    double rateAt(double now) {
        return rate * Math.min(1, 0.2 + 0.8 * now / rampSeconds) * (has(Incident.BURST, now) ? 3 : 1);
    }

    /** The share of a node's heap that is not the calls'. A cache fills within half a minute, and stays. */
    double residentHeap(double now) {
        return incident == Incident.FULL_CACHE
                ? 0.15 + 0.45 * Math.max(0, Math.min(1, (now - INCIDENT_AT) / 30))
                : 0.15;
    }
}
