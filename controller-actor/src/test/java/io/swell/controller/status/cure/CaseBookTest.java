package io.swell.controller.status.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.nodes.ConnectionBudget;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.Holds;
import io.swell.shared.load.PoolReading.OfPool;
import io.swell.shared.protocol.hosts.HostUse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each node has ten connections, and a request holds one for as long as its route says. */
class CaseBookTest {

    private CaseBook book = new CaseBook();
    private long second;
    private double ended;
    private double queued;
    private int nodes = 1;
    private int size = 10;
    private int threads = 200;
    private int mostThreads = 200;
    private int leaked;

    /** Requests that hold a connection, and do not end. */
    private int open;

    private int running;
    private boolean isStalled;
    private String key = "size";
    private boolean ofDatabase = true;
    private DeploymentConfig config = configWith("max-replicas", 10);
    private double cpuSeconds = 0.002;

    private static DeploymentConfig configWith(String key, int value) {
        return DeploymentText.read(
                new DeploymentId("shop"),
                "{\"server\": true, \"autoscaling\": {\"slo\": {\"wait\": \"500ms\"}, \"%s\": %d}}"
                        .formatted(key, value));
    }

    private void play(int seconds, String route, double perSecond, double holdSeconds) {
        play(seconds, route, perSecond, holdSeconds, 0);
    }

    private void play(int seconds, String route, double perSecond, double holdSeconds, double backlog) {
        queued = backlog;
        for (long end = second + seconds; second < end; second += PoolReading.SECONDS) {
            double served =
                    Math.min(perSecond + queued / PoolReading.SECONDS, nodes * (size - leaked - open) / holdSeconds);
            double busy = served * holdSeconds / nodes;
            running = (int) (nodes * (busy + open));
            ended += served * PoolReading.SECONDS;
            queued += (perSecond - served) * PoolReading.SECONDS;
            List<Holds> routes = List.of(new Holds(route, served / nodes, busy));
            PoolReading reading = new PoolReading(
                    new DeploymentId("shop"),
                    served * cpuSeconds / nodes,
                    List.of(
                            new OfPool(
                                    key,
                                    Part.CONNECTIONS.words(),
                                    ofDatabase,
                                    size,
                                    busy + leaked + open,
                                    queued,
                                    busy,
                                    routes,
                                    Optional.empty()),
                            new OfPool(
                                    "threads",
                                    Part.THREADS.words(),
                                    false,
                                    threads,
                                    Math.min(threads, busy + queued),
                                    0,
                                    busy,
                                    routes,
                                    Optional.of(new PoolReading.Maximum("most threads", mostThreads)))));
            for (int node = 0; node < nodes; node++) {
                book.pools.take(ProcessId.of("node-" + node, 1), reading, second * 1_000_000);
            }
            step(Part.CONNECTIONS, queued >= 1, Optional.empty());
        }
    }

    private void step(Part cause, boolean isLate, Optional<HostUse> host) {
        RequestCounters counters =
                new RequestCounters(second * 1_000_000, (long) ended, (int) queued + running, (int) queued);
        book.step(
                new Situation(config, cause, nodes, isLate, isStalled, counters, host),
                ConnectionBudget.Rollout.BY_SWELL,
                second * 1_000);
    }

    private void riseTo(double perSecond) {
        play(60, "GET /offers", 4, 0.5);
        play(60, "GET /offers", perSecond, 0.5);
    }

    private Remedy advice() {
        assertThat(book.ofLastDay()).hasSize(1);
        return book.ofLastDay().get(0).remedy();
    }

    private Remedy present() {
        return book.present().orElseThrow().remedy();
    }

    @Test
    void nodesThatRunOnlyForTheirConnectionsGetALargerPool() {
        nodes = 4;
        riseTo(50);

        Remedy.Held held = new Remedy.Held(0.5, 0.5, List.of(new Holds("GET /offers", 50, 25)));
        assertThat(advice())
                .usingRecursiveComparison()
                .withEqualsForType((a, b) -> Math.abs(a - b) < 1e-6, Double.class)
                .isEqualTo(new Remedy.LargerPools(
                        Part.CONNECTIONS,
                        Map.of("size", "40"),
                        1,
                        50,
                        new Remedy.Totals(4, 3, 40, 40),
                        held,
                        new Remedy.Burden(0, 400)));
        assertThat(book.present()).as("nothing waits").isEmpty();
    }

    @Test
    void aFullPoolIsSizedForTheRequestsThatCameAndSoIsTheNextLimit() {
        threads = 20;
        riseTo(50);

        assertThat(present().settings()).isEqualTo(Map.of("size", "40", "threads", "40"));
    }

    @Test
    void aSizeBeyondMaxConnectionsSaysSo() {
        config = configWith("max-connections", 50);
        riseTo(50);

        assertThat(advice().settings()).containsEntry("swell.deployments.shop.autoscaling.max-connections", "80");
    }

    @Test
    void nodesThatTheCpuNeedsAnywayGetNoAdvice() {
        nodes = 4;
        cpuSeconds = 0.055;
        riseTo(50);

        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void aBusyPoolWithoutWaitersGetsNoAdvice() {
        riseTo(17);

        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void adviceOutlastsCalmHoursAndAFailOverButNotADay() throws IOException {
        riseTo(50);
        Remedy atPeak = advice();
        book = SavedBooks.read(SavedBooks.write(Map.of(config.id(), book)))
                .values()
                .iterator()
                .next();
        assertThat(book.connections().most()).isEqualTo(10);

        second += 23 * 3_600;
        riseTo(25);
        assertThat(advice()).isEqualTo(atPeak);

        second += 3_600;
        riseTo(4);
        assertThat(advice().settings()).containsEntry("size", "24");
    }

    @Test
    void adviceEndsOnceItIsFollowed() {
        riseTo(50);
        size = 40;
        play(2, "GET /offers", 50, 0.5);

        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void holdsThatGrowWithTheLoadBlameTheDatabaseUntilItHasBorneThatLoad() {
        play(60, "POST /sell", 6, 0.045);
        play(60, "POST /sell", 30, 0.465);
        play(60, "POST /sell", 6, 0.045);
        assertThat(advice())
                .isInstanceOfSatisfying(
                        Remedy.FullDatabase.class,
                        full -> assertThat(full.held().calmSeconds()).isCloseTo(0.045, within(0.001)));

        play(60, "POST /sell", 30, 0.045);
        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void theMorningsDatabaseIsNotTheCauseWhenAClientsPoolIsFull() {
        play(60, "POST /sell", 6, 0.045);
        play(60, "POST /sell", 30, 0.465);

        key = "client";
        ofDatabase = false;
        riseTo(25);

        assertThat(present().settings()).containsOnlyKeys("client");
    }

    @Test
    void aDatabaseThatWasFullWithholdsALargerPoolButIsNotThePresentCause() {
        play(60, "POST /sell", 24, 0.125);
        size = 40;
        play(60, "POST /sell", 150, 0.4);

        size = 10;
        riseTo(25);

        assertThat(present())
                .isInstanceOfSatisfying(
                        Remedy.UnprovenPool.class,
                        pool -> assertThat(pool.doubt()).isEqualTo(Remedy.UnprovenPool.Doubt.DATABASE_WAS_FULL));
        assertThat(advice().part()).isEqualTo(Part.DATABASE);
    }

    @Test
    void aHeavierRouteIsComparedOnlyWithItself() {
        play(60, "GET /books", 20, 0.01);
        play(60, "GET /export", 15, 1);
        assertThat(present().byNodes()).isEqualTo(Relief.UNPROVEN);
        assertThat(book.ofLastDay()).isEmpty();

        play(60, "GET /export", 2, 1);
        play(60, "GET /export", 15, 1);
        assertThat(advice().settings()).containsKey("size");
    }

    @Test
    void aLeakGetsNoLargerPool() {
        leaked = 2;
        riseTo(17);
        leaked = 5;
        riseTo(15);

        assertThat(present()).isEqualTo(new Remedy.Leak(5, 10));
        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void aHeapGetsThreeTimesItsLiveData() {
        step(
                Part.HEAP,
                true,
                Optional.of(new HostUse(
                        1, 1, true, 290, 300, List.of(), 0.9, 0.5, /* longestPauseMillis= */ 0, /* memoryMib= */ 0)));
        assertThat(advice().settings()).isEqualTo(Map.of("-Xmx", "832m"));

        step(
                Part.CPU,
                false,
                Optional.of(new HostUse(
                        1, 0.1, false, 290, 832, List.of(), 0.5, 0, /* longestPauseMillis= */ 0, /* memoryMib= */ 0)));
        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void holdsThatWaitForAFullCpuDoNotBlameTheDatabase() {
        cpuSeconds = 0.04;
        play(60, "GET /entities", 5, 0.045);
        play(60, "GET /entities", 28, 0.41);

        assertThat(present()).isEqualTo(new Remedy.Usual(Part.CPU, Relief.LIKELY));
        play(60, "GET /entities", 3, 0.045);
        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void connectionsThatOpenRequestsHoldHaveNotLeaked() {
        play(60, "GET /offers", 4, 0.5);
        open = 5;
        play(40, "GET /offers", 15, 0.5);

        assertThat(present())
                .isInstanceOfSatisfying(
                        Remedy.UnprovenPool.class,
                        pool -> assertThat(pool.doubt()).isEqualTo(Remedy.UnprovenPool.Doubt.OPEN_HOLDS));
    }

    @Test
    void aFindingEndsOnceItsRoutesRateIsServedInTime() {
        play(60, "POST /sell", 6, 0.045);
        play(60, "POST /sell", 30, 0.465);

        play(60, "GET /books", 200, 0.002);
        play(60, "POST /sell", 25, 0.002);
        assertThat(advice().part()).isEqualTo(Part.DATABASE);

        play(60, "POST /sell", 30, 0.002);
        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void adviceOnASizeEndsWhenItsQueryHasBecomeQuick() {
        riseTo(50);
        play(60, "GET /offers", 50, 0.05);

        assertThat(book.ofLastDay()).isEmpty();
    }

    @Test
    void aQueueThatIsWorkedOffAdvisesNothing() {
        play(60, "GET /offers", 4, 0.3);
        play(60, "GET /offers", 18, 0.3);
        isStalled = true;
        play(2, "GET /offers", 18, 20, 900);
        isStalled = false;

        for (int step = 0; step < 50; step++) {
            play(2, "GET /offers", 18, 0.3, queued);
            assertThat(book.ofLastDay()).as("with %.0f queued", queued).isEmpty();
        }
    }

    @Test
    void aLowerMaximumIsRaisedWithTheSize() {
        threads = 20;
        mostThreads = 30;
        riseTo(50);

        assertThat(present().settings()).isEqualTo(Map.of("size", "40", "threads", "40", "most threads", "40"));
    }

    @Test
    void aHeapBeyondItsContainerKeepsTheRoomBesideIt() {
        HostUse host =
                new HostUse(1, 1, true, 290, 300, List.of(), 0.9, 0.5, /* longestPauseMillis= */ 0, /* memoryMib= */ 0);
        step(Part.HEAP, true, Optional.of(host.withMemory(512)));
        assertThat(present().settings())
                .isEqualTo(Map.of("-Xmx", "832m", "the memory limit of its container", "1044Mi"));

        step(Part.HEAP, true, Optional.of(host.withMemory(4_096)));
        assertThat(present().settings()).containsOnlyKeys("-Xmx");
    }

    @Test
    void knowsTheCallsThatANodesPoolServes() {
        play(10, "job", 4, 1);

        assertThat(book.callsOfNode()).isEqualTo(10);
    }
}
