package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of the cluster at an instant, as the controller knows it.
 *
 * @param grantedIntervalMillis present interval of load reports
 * @param lagMillis how long the last message waited in the controller's mailbox
 * @param deployments in order of name
 * @param processes in order of address
 * @param messages messages that the controller received in its term
 * @param nodes empty without node pools, and in the first seconds of a term
 * @param unknownDeployments names that routers or handles send to, and that no deployment has; the first 20
 */
public record ClusterStatus(
        Term term,
        long grantedIntervalMillis,
        long lagMillis,
        List<DeploymentStatus> deployments,
        List<ProcessStatus> processes,
        MessageCounts messages,
        Optional<NodesStatus> nodes,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> unknownDeployments) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public ClusterStatus {}

    /**
     * One deployment: its load, its target and its replicas.
     *
     * @param ongoing queued plus running, now
     * @param desired what the policy wants; NaN before its first answer
     * @param pending replicas that fit on no host
     * @param hosts addresses of the processes with its replicas
     * @param health {@code DEPLOYED}, {@code UNHEALTHY} or {@code UNKNOWN}; the reason is in {@code detail}. It is unknown while a new
     *     controller takes over, and the counts of requests and replicas are then incomplete
     * @param policy name of its policy
     * @param order manual order that holds
     * @param reason the latest decision in a sentence
     * @param decisions latest decisions that changed the target or the reason, newest last; as many as requested
     * @param degraded whether it runs, but has {@code troubles}
     * @param applied status of an applied configuration; empty if the configuration comes from the file of the controller's node
     * @param explanation the parts of {@code reason}
     * @param performance empty without requests in the last minute
     * @param fixed whether it has a fixed number of replicas, so that its policy decides nothing
     * @param warming running replicas whose code is still slow
     * @param server empty unless the deployment has {@code server = true}
     * @param oldestJobSeconds for how long a worker's oldest waiting job has been due; 0 if none waits, and empty if that is not measured
     * @param lateness empty without {@code slo.wait}, and without recent requests
     * @param remedies empty if there is nothing to say
     * @param failed requests that have failed or were refused, as far as this controller has heard. A router's dead letters are among them
     * @param unmeasured why Swell cannot tell how many jobs miss {@code slo.wait}; empty if it can. There is no {@code lateness} then
     * @param chain empty unless it calls other deployments, or they call it
     * @param troubles why it is not healthy, the gravest first: {@code cannot_run}, {@code stalled_jobs}, {@code losses}, {@code errors},
     *     {@code sick_actors}, {@code stall}, {@code late} or {@code replicas}. Later versions may have more
     * @param unit what its load consists of: {@code request}, {@code job}, or {@code message} behind a router
     */
    public record DeploymentStatus(
            DeploymentId deployment,
            int queued,
            int ongoing,
            double desired,
            int target,
            int starting,
            int running,
            int draining,
            int pending,
            List<String> hosts,
            DirectoryCommand.Availability health,
            String detail,
            String policy,
            Optional<OrderStatus> order,
            String reason,
            List<DecisionStatus> decisions,
            boolean degraded,
            Optional<AppliedStatus> applied,
            Optional<Explanation> explanation,
            long deadJobs,
            Optional<Performance> performance,
            boolean fixed,
            int warming,
            Optional<ServerStatus> server,
            OptionalLong oldestJobSeconds,
            Optional<Lateness> lateness,
            Optional<Remedies> remedies,
            long failed,
            Optional<String> unmeasured,
            Optional<ChainStatus> chain,
            List<String> troubles,
            String unit) {

        /** The same with other decisions. */
        public DeploymentStatus with(List<DecisionStatus> others) {
            return new DeploymentStatus(
                    deployment,
                    queued,
                    ongoing,
                    desired,
                    target,
                    starting,
                    running,
                    draining,
                    pending,
                    hosts,
                    health,
                    detail,
                    policy,
                    order,
                    reason,
                    others,
                    degraded,
                    applied,
                    explanation,
                    deadJobs,
                    performance,
                    fixed,
                    warming,
                    server,
                    oldestJobSeconds,
                    lateness,
                    remedies,
                    failed,
                    unmeasured,
                    chain,
                    troubles,
                    unit);
        }
    }

    /**
     * The requests or jobs of the last 20 s that have missed {@code slo.wait}, with those that still wait. The time is longer if only that shows
     * that the goal is missed.
     *
     * @param requests all of that time
     * @param late the share whose known waits were longer
     * @param unexplained the further share that would be late if their time beyond the usual one were a wait
     * @param cause of most of them: {@code cpu}, {@code heap}, {@code threads}, {@code connections}, {@code executor}, {@code limit},
     *     {@code queue}, {@code database}, {@code balancer}, {@code callee} or {@code unknown}; empty if there are none. Later versions may have more
     * @param missesGoal whether they are so many, and for so long, that the deployment is degraded
     * @param sentence all that in words
     */
    public record Lateness(
            long requests, double late, double unexplained, String cause, boolean missesGoal, String sentence) {}

    /**
     * What an operator can do for a deployment.
     *
     * @param cures first that of the present waits, if there are any; then those of the last day
     * @param connections how many connections to databases its nodes may open, in a sentence; empty if none is known
     */
    public record Remedies(List<Cure> cures, String connections) {}

    /**
     * The cheapest cure for one cause of waits. Swell applies none by itself.
     *
     * @param cause as in {@link Lateness}
     * @param current whether requests wait for that now
     * @param nodesHelp false if more nodes would probably not shorten these waits
     * @param settings the advised values by their keys, or by a description if they are set in code; may be empty
     * @param nodes that would do after the cure; 0 if that is not predicted
     * @param sentence the evidence, the cure and the gain in words
     * @param at the time of the peak that has shown it, in milliseconds since 1970; 0 if it is current
     */
    public record Cure(
            String cause,
            boolean current,
            boolean nodesHelp,
            Map<String, String> settings,
            int nodes,
            String sentence,
            long at) {}

    /**
     * How a deployment has answered in the last 20 s or so, and what limits it. Times are means over answered and failed requests.
     *
     * @param atOnce requests at replicas
     * @param waitSeconds for a replica
     * @param workSeconds at a replica
     * @param bottleneck {@code processors} or {@code behind-handler}; empty if nothing shows that more replicas would not help
     * @param diagnosis the bottleneck in a sentence, with its numbers
     * @param cpuAdvice what to declare, if replicas use far more than {@code resources.cpu}; otherwise empty
     */
    public record Performance(
            double answersPerSecond,
            double atOnce,
            double waitSeconds,
            double workSeconds,
            String bottleneck,
            String diagnosis,
            String cpuAdvice,
            Optional<ReplicaSizing> sizing) {}

    /**
     * How many calls a replica takes, and why.
     *
     * @param cpu processors that all replicas use together
     * @param reason in a sentence; empty until calls were measured
     * @param advice what a fixed {@code max-ongoing-requests} costs, and the line to write; empty if the number fits
     */
    public record ReplicaSizing(int slots, double cpu, String reason, String advice) {}

    /**
     * A configuration that an operator applied.
     *
     * @param version grows with every change
     * @param at when it was applied, milliseconds since 1970
     * @param trial whether the latest change was tried with a share of the calls first, and how that ended
     * @param why how the trial stands or ended, in a sentence; empty for none
     */
    public record AppliedStatus(long version, long at, Trial trial, String why) {

        /** The same with a reason of this moment. */
        public AppliedStatus because(String reason) {
            return new AppliedStatus(version, at, trial, reason);
        }

        /** State of the trial of a change. */
        public enum Trial {
            NONE,
            /** Some calls go to replicas of the new configuration. */
            RUNS,
            /** The new configuration did no worse, and counts now. */
            PASSED,
            /** The previous configuration counts again. */
            FAILED
        }
    }

    /**
     * A manual order for a deployment.
     *
     * @param kind whether scaling is paused or a number is set
     * @param replicas the number while the order holds
     * @param until when it ends, in milliseconds since 1970; empty for not by itself
     */
    public record OrderStatus(Kind kind, int replicas, OptionalLong until) {

        /** What the operator ordered. */
        public enum Kind {
            PAUSED,
            SCALED
        }
    }

    /**
     * One decision that changed the target or the reason.
     *
     * @param at in milliseconds since 1970
     * @param explanation the parts of {@code sentence}
     */
    public record DecisionStatus(
            long at, double desired, int before, int after, String sentence, Optional<Explanation> explanation) {}

    /**
     * A decision in parts. Only the code is meant for programs; the words may change.
     *
     * @param code the rule that decided, such as {@code at_maximum}; a text, since later versions may have more
     * @param headline what happened, such as {@code scaled 2 → 5}
     * @param cause why, with the names of the settings that had an effect
     * @param summary the cause in short, for a list of deployments or decisions
     */
    public record Explanation(String code, String headline, String cause, String summary) {

        /** For a decision of which only the sentence is known. */
        public static Explanation unknown(String sentence) {
            return new Explanation("unknown", "", sentence, sentence);
        }

        /** Headline and cause together. */
        public String sentence() {
            return headline.isEmpty() ? cause : headline + ": " + cause;
        }
    }

    /**
     * The state of one process.
     *
     * @param state {@code reporting}, {@code silent}, {@code unreachable} or {@code expected}
     * @param reportAgeMillis since its last report arrived; -1 for never
     */
    public record ProcessStatus(String address, String state, long reportAgeMillis, int handles) {}

    /**
     * Messages that the controller received in its term.
     *
     * @param reports parts of load reports, including {@code heartbeats} and {@code urgent}
     */
    public record MessageCounts(
            long reports, long heartbeats, long urgent, long snapshots, long refusedEntries, long hostReports) {}
}
