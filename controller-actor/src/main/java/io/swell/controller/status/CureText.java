package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.nodes;
import static io.swell.controller.load.throughput.MeasuredText.number;
import static io.swell.controller.load.throughput.MeasuredText.percent;
import static io.swell.controller.load.throughput.MeasuredText.time;

import io.swell.controller.nodes.ConnectionBudget;
import io.swell.controller.status.cure.Peak;
import io.swell.controller.status.cure.Remedy;
import io.swell.controller.status.diagnosis.Alarm;
import io.swell.controller.status.diagnosis.Cause;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Diagnosis.Advice;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.Remedies;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the advice of a diagnosis into words.
 *
 * <p>Advice names all settings that must change together. It names a key only if that key reaches the pool; for a pool that is sized in code or hidden
 * behind a proxy bean, it describes the setting instead.
 *
 * @param unit {@code request}, {@code message} or {@code job}
 * @param target the deployment's replicas
 */
record CureText(Diagnosis diagnosis, String unit, int target) {

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** For a deployment without autoscaling, whose need no policy has measured. */
    private static final int SUGGESTED_MAXIMUM = 10;

    /** Empty if there is nothing to say. */
    Optional<Remedies> status() {
        return Optional.of(new Remedies(
                        Stream.concat(
                                        ofFailures().stream(),
                                        diagnosis.advice().stream().map(this::cure))
                                .toList(),
                        connections()))
                .filter(all -> !all.cures().isEmpty() || !all.connections().isEmpty());
    }

    /** Failures beside waits often have the same cause, whose advice says more. */
    private Optional<Cure> ofFailures() {
        boolean loses = diagnosis.troubles().contains(Alarm.LOSSES);
        if (!diagnosis.isDegraded()
                || !(loses || diagnosis.troubles().contains(Alarm.ERRORS))
                || diagnosis.advice().stream().anyMatch(Advice::isCurrent)) {
            return Optional.empty();
        }
        String sentence = loses
                ? "look for the exception in the log of its nodes"
                : "check what its callers send, and the data that they ask for";
        return Optional.of(new Cure(Part.UNKNOWN.code(), true, false, Map.of(), 0, sentence, /* at= */ 0));
    }

    private Cure cure(Advice advice) {
        Remedy remedy = advice.remedy();
        boolean evensOut = advice.isCurrent() && diagnosis.cause() == Cause.UNEVEN;
        return new Cure(
                remedy.part().code(),
                advice.isCurrent(),
                remedy.byNodes().mayHelp(),
                remedy.settings(),
                evensOut ? presentNodes() : remedy.nodes(),
                sentence(advice),
                advice.peak()
                        .filter(_ -> !advice.isCurrent())
                        .map(Peak::atMillis)
                        .orElse(0L));
    }

    String sentence(Advice advice) {
        Remedy remedy = advice.remedy();
        String time = advice.peak()
                .map(peak -> CLOCK.format(Instant.ofEpochMilli(peak.atMillis())))
                .orElse("");
        String past = advice.isCurrent() ? "" : "at " + time + ", ";
        return switch (remedy) {
            case Remedy.LargerPools pools -> larger(pools, time);
            case Remedy.UnprovenPool pool -> unproven(pool);
            case Remedy.FullDatabase database -> past + database(database, advice.isCurrent());
            case Remedy.Leak leak -> leak(leak);
            case Remedy.LargerHeap heap -> past + larger(heap);
            case Remedy.Worded worded -> "as found at " + time + ": " + worded.sentence();
            case Remedy.Usual _ -> usual();
        };
    }

    private String larger(Remedy.LargerPools pools, String time) {
        Remedy.Totals totals = pools.totals();
        String noun = noun(pools.part());
        String cost = totals.savedNodes() > 0
                ? "%d of %d nodes ran only for their %ss".formatted(totals.savedNodes(), totals.nodes(), noun)
                : "they waited for %d %ss".formatted(totals.before(), noun);
        return "at the last day's peak of %s %ss a second (%s), %s. With %s, %s would do, with %s. A %s was held for %s, and for %s under low load%s%s"
                .formatted(
                        number(pools.perSecond()),
                        unit,
                        time,
                        cost,
                        pools.settings().entrySet().stream()
                                .map(each -> each.getKey() + ": " + each.getValue())
                                .collect(Collectors.joining(" and ")),
                        nodes(pools.nodes()),
                        (totals.after() == totals.before() ? "the same %d %ss" : "%d %ss in all")
                                .formatted(totals.after(), noun),
                        noun,
                        time(pools.held().seconds()),
                        time(pools.held().calmSeconds()),
                        holders(pools.held()),
                        burden(pools.burden()));
    }

    private static String burden(Remedy.Burden burden) {
        if (burden.inRollout() > 0) {
            return ". First check that the database accepts " + burden.inRollout()
                    + " connections, which a rollout may open";
        }
        return burden.atMaxReplicas() > 0
                ? ". At max-replicas, the database could get " + burden.atMaxReplicas() + " connections"
                : "";
    }

    private static String unproven(Remedy.UnprovenPool pool) {
        Remedy.Held held = pool.held();
        String why = switch (pool.doubt()) {
            case NO_CALM_TIME -> "Swell has not seen the same routes at half this load";
            case CHANGED_HOLDS ->
                "one is held for %s instead of %s".formatted(time(held.seconds()), time(held.calmSeconds()));
            case OPEN_HOLDS -> "many are held by work that has not ended, such as long queries, or have leaked";
            case BUSY_NODES ->
                "one is held for %s instead of %s, which a busy CPU or heap may explain"
                        .formatted(time(held.seconds()), time(held.calmSeconds()));
            case DATABASE_WAS_FULL -> "the database seemed full under a higher load in the last day";
        };
        // Holders are known only by the holds that have ended.
        return "it is not known whether more %ss would help, since %s%s. Check what they wait for before you raise %s or add nodes"
                .formatted(
                        noun(pool.part()),
                        why,
                        pool.doubt() == Remedy.UnprovenPool.Doubt.OPEN_HOLDS ? "" : holders(held),
                        pool.key());
    }

    private static String database(Remedy.FullDatabase database, boolean isCurrent) {
        Remedy.Held held = database.held();
        return ("the database %s probably the limit: with %d connections busy, each was held for %s instead of %s%s."
                        + " More connections or nodes would then only wait there: look for a hot row, a slow query, or a slow call inside a transaction")
                .formatted(
                        isCurrent ? "is" : "was",
                        database.busy(),
                        time(held.seconds()),
                        time(held.calmSeconds()),
                        holders(held));
    }

    private static String leak(Remedy.Leak leak) {
        return ("%d of %d connections are in use by no request and do not come back, which would fill any pool on any node:"
                        + " look for a leak or for background work that hangs, as with HikariCP's leak-detection-threshold")
                .formatted(leak.lost(), leak.all());
    }

    private static String larger(Remedy.LargerHeap heap) {
        return ("live data filled %s of a heap of %d MiB, and the garbage collector stopped the JVM for %s of the time."
                        + " With %s, %s would do. If that heap fills too, look for a leak in a heap dump")
                .formatted(
                        percent(heap.live()),
                        heap.heapMib(),
                        percent(heap.paused()),
                        heap.settings().entrySet().stream()
                                        .map(each -> each.getKey()
                                                + (each.getKey().startsWith("-") ? "" : " at ")
                                                + each.getValue())
                                        .collect(Collectors.joining(" and "))
                                + (heap.memoryMib() == 0 ? " and a memory limit to match" : ""),
                        nodes(heap.nodes()));
    }

    private static String holders(Remedy.Held held) {
        String named = held.holders().stream()
                .map(holds -> "%s (%s each)".formatted(holds.route(), time(holds.seconds())))
                .collect(Collectors.joining(", "));
        return named.isEmpty() ? "" : "; most were held by " + named;
    }

    private static String noun(Part part) {
        return part == Part.CONNECTIONS ? "connection" : "thread";
    }

    private String usual() {
        Symptoms seen = diagnosis.evidence();
        return switch (diagnosis.cause()) {
            case UNEVEN -> uneven(seen.server().orElseThrow());
            case CALLEE -> ChainText.advice(diagnosis);
            case NO_CONNECTIONS ->
                "requests wait because a connection pool cannot open connections, so more nodes do not help: check the database and its limit of connections";
            case STUCK ->
                "take a thread dump of the node to see where the actor is stuck; if it restarts, the log says why";
            case SUSPECT ->
                "an actor is suspect: look for its failures in the log of its node, and check what it calls";
            case BEHIND_HANDLER ->
                "widen the limit that all nodes share, such as a database or a lock"
                        + (seen.config().isServer()
                                ? ""
                                : ", or set autoscaling.stop-at-bottleneck = true to save the replicas");
            default -> usual(diagnosis.part());
        };
    }

    private static String uneven(Symptoms.Server server) {
        return "requests queue at " + server.overloaded().orElseThrow() + " while " + nodes(server.idle())
                + (server.idle() == 1 ? " is" : " are")
                + " mostly idle, so more nodes do not help: set the load balancer to least connections or least requests,"
                + " and check that it has all nodes and no sticky sessions. Together, the " + nodes(server.nodes())
                + " are only " + percent(server.busy() / server.nodes()) + " full";
    }

    private String usual(Part part) {
        return switch (part) {
            case CPU -> addNodes() + ", or give each node more CPU";
            case LIMIT -> "if it lasts, raise max-ongoing-requests or a listener's concurrency, or " + addNodes();
            case ACTOR -> forBusyActors();
            case QUEUE ->
                "look for code that blocks an event loop and for other processes on the machine, or " + addNodes();
            case THREADS, EXECUTOR, CONNECTIONS ->
                "if it lasts, check in a thread dump what keeps " + part.words() + " busy; if nothing is slow there, "
                        + addNodes();
            case HEAP -> "give its JVMs a larger heap, or take a heap dump to see what fills it";
            case DISPATCHER ->
                "actors or futures block the threads of Akka's default dispatcher, such as the children of its actors: find them in a thread dump, and give them a dispatcher of their own";
            case NETWORK ->
                "messages are lost or slow on their way, so more actors do not help: check that all nodes answer, and the network between them for resets and its bandwidth";
            case DATABASE, BALANCER, CALLEE, UNKNOWN ->
                "look for a lock, a slow query or a slow partner in a trace or a thread dump";
        };
    }

    private String forBusyActors() {
        AutoscalingConfig scaling = diagnosis.evidence().config().autoscaling();
        if (target < scaling.maxReplicas()) {
            return "Swell is adding actors, as long as they help";
        }
        boolean areEnough = scaling.policy().equals(AutoscalingConfig.ADAPTIVE)
                && diagnosis.evidence().vitals().wanted() < scaling.maxReplicas();
        return areEnough ? "the running actors are enough for the present load" : raiseMaximum();
    }

    private String addNodes() {
        Symptoms seen = diagnosis.evidence();
        if (presentNodes() >= seen.findings().connections().mostNodes()) {
            return "raise max-connections to allow more nodes";
        }
        if (hasFixedNumber()) {
            return "add nodes and " + addAutoscaling();
        }
        return target >= seen.config().autoscaling().maxReplicas() ? "raise max-replicas and add nodes" : "add nodes";
    }

    /** As without {@code autoscaling}. Its user has then written no {@code max-replicas} to raise. */
    private boolean hasFixedNumber() {
        DeploymentConfig config = diagnosis.evidence().config();
        return !config.isServer()
                && config.autoscaling().minReplicas() == config.autoscaling().maxReplicas();
    }

    private String addAutoscaling() {
        AutoscalingConfig scaling = diagnosis.evidence().config().autoscaling();
        return "replace its fixed number of %d %s by autoscaling { max-replicas = %d%s }"
                .formatted(
                        scaling.maxReplicas(),
                        scaling.maxReplicas() == 1 ? "replica" : "replicas",
                        Math.max(SUGGESTED_MAXIMUM, 2L * scaling.maxReplicas()),
                        scaling.sloWait().isEmpty() ? ", slo.wait = 500ms" : "");
    }

    private String raiseMaximum() {
        if (hasFixedNumber()) {
            return addAutoscaling();
        }
        int most = diagnosis.evidence().config().autoscaling().maxReplicas();
        int wanted = diagnosis.evidence().vitals().wanted();
        // Other policies count the queue, which grows without bound.
        boolean isNeed = diagnosis.evidence().config().autoscaling().policy().equals(AutoscalingConfig.ADAPTIVE);
        return "raise max-replicas from " + most + (isNeed && wanted > most ? " to " + wanted : "");
    }

    private int presentNodes() {
        return diagnosis.evidence().nodes();
    }

    private String connections() {
        ConnectionBudget budget = diagnosis.evidence().findings().connections();
        int maxReplicas = diagnosis.evidence().config().autoscaling().maxReplicas();
        if (budget.ofNode() == 0) {
            return budget.limit().isEmpty()
                    ? ""
                    : "max-connections has no effect until a node reports a pool of HikariCP or R2DBC";
        }
        return budget.limit().isEmpty()
                ? "at max-replicas, %s would open %d database connections, and %d in a rollout; autoscaling.max-connections limits that"
                        .formatted(
                                nodes(maxReplicas), (long) maxReplicas * budget.ofNode(), budget.inRollout(maxReplicas))
                : "max-connections = %d allows %s with %d connections each, and a rollout then opens up to %d"
                        .formatted(
                                budget.limit().getAsInt(),
                                nodes(budget.mostNodes()),
                                budget.ofNode(),
                                budget.inRollout(budget.mostNodes()));
    }
}
