package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.MetricName;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.OrderLimits;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.Part;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostReportParts;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.text.ShortText;
import io.swell.shared.transport.ServiceKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Everything a {@code ControllerActor} accepts, and the parts of these messages. */
@InternalApi
public sealed interface ControllerCommand {

    // From the pusher of each process

    /** The load of one process. Answered with an acknowledgement or a request for a snapshot. */
    record PushMetrics(
            MetricsReport report,
            ActorRef<PusherCommand> pusher,
            ActorRef<DirectoryCommand> directory,
            Readings readings)
            implements ControllerCommand, WireMessage {}

    /** The process leaves the cluster: its handles and their load have ended. */
    record SayGoodbye(ProcessId process) implements ControllerCommand, WireMessage {}

    // From replica hosts

    /**
     * A host refuses to be introduced, because it knows a higher term. A controller that is the only one gets this if all
     * processes that could host it were replaced and their state is lost.
     */
    record TermRefused(Term highest) implements ControllerCommand, WireMessage {}

    /**
     * Changes on one replica host since an earlier report. Sent on every change and repeated until acknowledged; valid
     * only for a controller that has its base or a later report.
     *
     * @param base sequence of the earlier report; {@link #EVERYTHING} for an inventory, which lists all replicas
     * @param sequence above 0, grows by one with every new report; older reports are ignored
     * @param part number of this message in the report, from 0; the report is valid when all parts have arrived
     * @param parts number of messages in the report, see {@link HostReportParts}
     * @param resources of the host for replicas, by name
     * @param leaving whether the host leaves, so that its replicas must be replaced
     * @param replicas present states of replicas that are new or changed since the base
     * @param removed replicas that ended since the base
     * @param handlers only in the first part, and only if they have changed since the base
     * @param localPools those whose counts have changed since {@code base}
     */
    record HostReport(
            ProcessId process,
            long base,
            long sequence,
            int part,
            int parts,
            Map<String, Double> resources,
            boolean leaving,
            List<HostedReplica> replicas,
            List<ReplicaId> removed,
            ActorRef<HostCommand> host,
            Optional<HostNode> node,
            Optional<RegisteredHandlers> handlers,
            List<LocalPoolCounts> localPools)
            implements ControllerCommand, WireMessage {

        /** Base of a report that needs none; also the sequence of a controller that has no report. */
        public static final long EVERYTHING = 0;

        /** Most parts; limits the memory that a broken sender can use. */
        private static final int MOST_PARTS = 10_000;

        public HostReport {
            if (base < EVERYTHING || base >= sequence) {
                throw new IllegalArgumentException(
                        "base must not be negative and be below sequence, was: " + base + " of " + sequence);
            }
            if (parts < 1 || parts > MOST_PARTS || part < 0 || part >= parts) {
                throw new IllegalArgumentException(
                        "part must be below parts, which may be " + MOST_PARTS + ", was: " + part + " of " + parts);
            }
        }

        /** The same message with other replicas. */
        public HostReport with(
                int newPart,
                int newParts,
                List<HostedReplica> newReplicas,
                List<ReplicaId> newRemoved,
                List<LocalPoolCounts> newPools) {
            return new HostReport(
                    process,
                    base,
                    sequence,
                    newPart,
                    newParts,
                    resources,
                    leaving,
                    newReplicas,
                    newRemoved,
                    host,
                    node,
                    newPart == 0 ? handlers : Optional.empty(),
                    newPools);
        }
    }

    /**
     * One replica, as its host reports it.
     *
     * @param version of its spec
     * @param detail why it failed or should be replaced, or why its drain may take any time; empty otherwise
     * @param requestsAtRisk requests in progress that a drain may interrupt; empty if the host does not count them
     * @param blockedMillis how long each request blocks its thread while others wait; 0 if it is not limited by that
     * @param cycle deployments whose calls to each other have needed its spare slots; empty for none
     * @param reconfigurable whether it can take another {@code handler-config}; false after it has failed to
     * @param onlyLocal why a call from its own process would fail or differ from another one; empty if none is known
     * @param warming whether its code is still slow, since it is new in this JVM
     * @param hasWindow whether routers send its actor as much as its pace allows
     * @param sickness empty while its actor serves
     * @param findings about its actor's messages; empty if there are none
     * @param ofRouters whether its actor takes the messages of routers
     * @param hasWindowForCalls as {@code hasWindow}, for the actor of handles
     * @param routee of a router's actor; empty if it is plain
     */
    record HostedReplica(
            ReplicaId replica,
            String version,
            ReplicaPhase phase,
            String detail,
            ActorRef<ReplicaCommand> ref,
            OptionalInt requestsAtRisk,
            @JsonInclude(Include.NON_DEFAULT) long blockedMillis,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String cycle,

            @JsonInclude(Include.NON_DEFAULT) boolean reconfigurable,

            @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            String onlyLocal,

            @JsonInclude(Include.NON_DEFAULT) boolean warming,
            @JsonInclude(Include.NON_DEFAULT) boolean hasWindow,
            @JsonInclude(Include.NON_ABSENT) Optional<Sickness> sickness,
            @JsonInclude(Include.NON_ABSENT) Optional<MessageFindings> findings,
            @JsonInclude(Include.NON_DEFAULT) boolean ofRouters,
            @JsonInclude(Include.NON_DEFAULT) boolean hasWindowForCalls,
            @JsonInclude(Include.NON_ABSENT) Optional<RouteeTraits> routee) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
        public HostedReplica {}
    }

    /** The phase of a replica. */
    enum ReplicaPhase {
        STARTING,
        RUNNING,
        DRAINING,
        /** Has finished all requests and waits to be stopped. */
        DRAINED,
        /** Could not start and waits to be removed. */
        START_FAILED,
        /** Ran, ended by itself, and waits to be removed. */
        CRASHED
    }

    /**
     * All metrics that the running replicas of one host recorded, as absolute values. Sent when they changed, and
     * repeated from time to time in case a message was lost. The message with the highest sequence is valid.
     *
     * @param sequence above 0; the same for all messages of a round, and higher for the next round
     * @param part number of this message in its round, from 0. Each is valid at once; when all have arrived, metrics
     *     that are in none have ended
     * @param parts number of messages in the round
     * @param use of the host's processors and heap; in the first part only
     */
    record HostMetrics(
            ProcessId process, long sequence, int part, int parts, List<MetricSum> metrics, Optional<HostUse> use)
            implements ControllerCommand, WireMessage {

        /** Most parts; limits the memory that a broken sender can use. */
        private static final int MOST_PARTS = 10_000;

        public HostMetrics {
            if (sequence < 1) {
                throw new IllegalArgumentException("sequence must be above 0, was: " + sequence);
            }
            if (parts < 1 || parts > MOST_PARTS || part < 0 || part >= parts) {
                throw new IllegalArgumentException(
                        "part must be below parts, which may be " + MOST_PARTS + ", was: " + part + " of " + parts);
            }
        }
    }

    /**
     * One metric of one deployment on one host.
     *
     * @param replicas how many recorded it, at least 1
     * @param sum of their newest values; finite
     */
    record MetricSum(DeploymentId deployment, String name, int replicas, double sum) {

        public MetricSum {
            MetricName.require(name);
            if (replicas < 1) {
                throw new IllegalArgumentException("replicas must be at least 1, was: " + replicas);
            }
            if (!Double.isFinite(sum)) {
                throw new IllegalArgumentException("sum must be finite, was: " + sum);
            }
        }

        /** Adds two finite values; the result is finite too. */
        public static double add(double one, double other) {
            return Math.clamp(one + other, -Double.MAX_VALUE, Double.MAX_VALUE);
        }

        /** With the value of one replica more. */
        public MetricSum plus(double value) {
            return new MetricSum(deployment, name, replicas + 1, add(sum, value));
        }
    }

    /**
     * Whether replicas of some specs could start on a host.
     *
     * @param problems by version of the spec, why they could not; empty where they could
     */
    record HandlersChecked(ProcessId process, Map<String, String> problems) implements ControllerCommand, WireMessage {}

    // Questions

    /**
     * Requests one page of the status, after {@code from}.
     *
     * @param decisions number of the latest decisions to include for each deployment
     */
    record GetStatus(ActorRef<StatusPage> replyTo, StatusPage.Cursor from, int decisions)
            implements ControllerCommand, WireMessage {}

    /** Requests the status of one deployment with all remembered decisions. */
    record GetDeployment(DeploymentId deployment, ActorRef<DeploymentAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /** Asks how a deployment is configured now. */
    record GetConfiguration(DeploymentId deployment, ActorRef<ConfigurationAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /** Asks which of these deployments do not exist. Only for a controller that is listed under {@link ServiceKeys#FIND_REMOVED}. */
    record FindRemoved(List<DeploymentId> deployments, ActorRef<RemovedAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /**
     * Asks how much room replica hosts have.
     *
     * @param after address of the last host of the previous answer; empty for the first
     */
    record GetHosts(String after, ActorRef<HostsAnswer> replyTo) implements ControllerCommand, WireMessage {}

    // Operators' commands

    /**
     * Pauses autoscaling of a deployment. Answered with {@link OrderAnswer}, as are the two below.
     *
     * @param duration 0 for until it is resumed
     */
    record PauseScaling(DeploymentId deployment, Duration duration, ActorRef<OrderAnswer> replyTo)
            implements ControllerCommand, WireMessage {

        public PauseScaling {
            OrderLimits.check(duration);
        }
    }

    /** Resumes autoscaling of a deployment, from its present target. */
    record ResumeScaling(DeploymentId deployment, ActorRef<OrderAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /**
     * Sets the number of replicas of a deployment, which may be outside of its bounds.
     *
     * @param duration 0 for until it is resumed
     */
    record ScaleByHand(DeploymentId deployment, int replicas, Duration duration, ActorRef<OrderAnswer> replyTo)
            implements ControllerCommand, WireMessage {

        public ScaleByHand {
            OrderLimits.check(duration);
            OrderLimits.check(replicas);
        }
    }

    /**
     * Changes the configuration of a deployment, adds a deployment, or removes one. Answered with {@link ChangeAnswer}.
     *
     * @param configuration as {@link io.swell.shared.config.DeploymentText} has it; {@link #NONE} to remove the deployment
     * @param version the one the operator has seen: if there is a later one, nothing changes. {@link #ANY} to change any
     * @param dryRun whether only to answer what would change
     * @param canaryShare share of the calls that replicas of the new configuration get at first, if the change replaces replicas; 0
     *     for no trial
     * @param canaryMillis length of this trial, after which the change is completed or reverted
     */
    record ChangeDeployment(
            DeploymentId deployment,
            String configuration,
            long version,
            boolean dryRun,
            double canaryShare,
            long canaryMillis,
            ActorRef<ChangeAnswer> replyTo)
            implements ControllerCommand, WireMessage {

        /** Removes the deployment. */
        public static final String NONE = "";

        /** Changes any version. */
        public static final long ANY = -1;

        private static final double LARGEST_SHARE = 0.5;

        public ChangeDeployment {
            if (!(canaryShare >= 0 && canaryShare <= LARGEST_SHARE)) {
                throw new IllegalArgumentException("canary must be at most 50%, was: " + canaryShare);
            }
            if (canaryMillis < 0) {
                throw new IllegalArgumentException("canaryMillis must not be negative, was: " + canaryMillis);
            }
        }
    }

    /**
     * Sets how often processes report, in place of {@code metrics-pusher.interval}. Answered with {@link IntervalAnswer}.
     *
     * @param dryRun whether to answer only
     */
    record SetReportInterval(Duration interval, boolean dryRun, ActorRef<IntervalAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /**
     * Changes the settings of a pool. Answered with {@link PoolAnswer}, as is the next one.
     *
     * @param settings as {@link io.swell.shared.config.PoolSettingsText} has them
     * @param revision the one the operator has seen, or {@link ChangeDeployment#ANY}
     * @param dryRun whether only to answer what would change
     */
    record ChangePool(String pool, String settings, long revision, boolean dryRun, ActorRef<PoolAnswer> replyTo)
            implements ControllerCommand, WireMessage {}

    /**
     * Retires nodes, or takes that back.
     *
     * @param name of the pool for a roll; the id or the address of the node for a drain
     */
    record OrderNodes(Action action, String name, ActorRef<PoolAnswer> replyTo)
            implements ControllerCommand, WireMessage {

        /** What the operator wants. */
        public enum Action {
            ROLL,
            CANCEL_ROLL,
            DRAIN,
            CANCEL_DRAIN;

            public boolean isOfPool() {
                return this == ROLL || this == CANCEL_ROLL;
            }
        }
    }

    // From the controller itself

    /** Messages that the controller sends to itself. They never leave the JVM. */
    non-sealed interface Local extends ControllerCommand {}

    // Parts of a report's Readings

    /**
     * Results of the calls of one process since the trial of a new configuration began.
     *
     * @param directory of the process
     * @param version of the change that is tried; counts begin at 0 with each
     * @param tried calls that went to replicas of the new configuration
     * @param others calls that went to other replicas
     */
    record CanaryCounts(
            ActorRef<DirectoryCommand> directory, DeploymentId deployment, long version, Calls tried, Calls others) {}

    /** Calls that have ended; one whose caller cancelled it is not among them. */
    record Calls(long ended, long failed) {

        public static final Calls NONE = new Calls(0, 0);

        public Calls plus(Calls more) {
            return new Calls(ended + more.ended, failed + more.failed);
        }
    }

    /**
     * The state in one process of a worker whose library takes the jobs.
     *
     * @param isStopped whether the application has stopped or paused it
     * @param needsReplica why the last replica must stay; empty if it may stop
     */
    record ListenerState(boolean isStopped, String needsReplica) {}

    /**
     * How full one node of a deployment with {@code server = true} was in the last second. Its requests are in its load report.
     *
     * @param utilization of its fullest part; 1 if that is full, and more if the node uses more CPU than it offers
     * @param fullest the words of that {@link Part}
     * @param running requests that waited for nothing in the node, on average
     * @param cpu processors that the application used, on any thread
     * @param startSeconds from the start of its JVM until it was first ready; 0 until then
     * @param sizeUnknown whether it may get fewer processors than its utilization assumes
     * @param early in only one reading of a process
     */
    record ServerUse(
            DeploymentId deployment,
            ProcessId process,
            boolean hasReplica,
            double utilization,
            String fullest,
            double running,
            double queued,
            double cpu,
            Progress progress,
            double startSeconds,
            boolean sizeUnknown,
            Optional<EarlyRequests> early) {

        /**
         * Whether a node's requests move.
         *
         * @param answeredPerSecond requests that ended without a failure
         * @param incurable of the queued requests, those that more nodes would not help: their database accepts no further connection
         * @param awaited the words of the {@link Part} that most requests inside the application wait for
         * @param onPurpose of the running requests, those that are meant to wait, such as long polls
         */
        public record Progress(double answeredPerSecond, double incurable, String awaited, double onPurpose) {}

        public static ServerUse of(
                DeploymentId deployment, ProcessId process, boolean hasReplica, ServerGauge.Reading now) {
            return new ServerUse(
                    deployment,
                    process,
                    hasReplica,
                    now.utilization(),
                    now.fullest().words(),
                    now.running(),
                    now.queued(),
                    now.cpu(),
                    new Progress(
                            now.answeredPerSecond(),
                            now.incurable(),
                            now.awaited().words(),
                            now.onPurpose()),
                    0,
                    false,
                    Optional.empty());
        }

        public ServerUse startedIn(double seconds) {
            return new ServerUse(
                    deployment,
                    process,
                    hasReplica,
                    utilization,
                    fullest,
                    running,
                    queued,
                    cpu,
                    progress,
                    seconds,
                    sizeUnknown,
                    early);
        }

        public ServerUse withUnknownSize(boolean isUnknown) {
            return new ServerUse(
                    deployment,
                    process,
                    hasReplica,
                    utilization,
                    fullest,
                    running,
                    queued,
                    cpu,
                    progress,
                    startSeconds,
                    isUnknown,
                    early);
        }

        public ServerUse withEarly(Optional<EarlyRequests> requests) {
            return new ServerUse(
                    deployment,
                    process,
                    hasReplica,
                    utilization,
                    fullest,
                    running,
                    queued,
                    cpu,
                    progress,
                    startSeconds,
                    sizeUnknown,
                    requests);
        }

        /** The open requests whose answer is due. */
        public double due() {
            return running + queued - progress.onPurpose();
        }

        public Part part() {
            return Part.ofWords(fullest);
        }

        /** What holds up the requests inside the application. Those in the server's queue only wait for them. */
        public Part awaited() {
            return Part.ofWords(progress.awaited());
        }

        /** The queued requests that more nodes would help. */
        public double curableQueue() {
            return Math.max(0, queued - progress.incurable());
        }
    }

    /**
     * Whether the jobs of some replicas move.
     *
     * @param working replicas whose last poll succeeded
     * @param stalled replicas that have not been able to take or acknowledge jobs for some time
     * @param problem why replicas are stalled, or else why some jobs do not move; empty if all do
     */
    record WorkerHealth(int working, int stalled, String problem) {

        public static final WorkerHealth NONE = new WorkerHealth(0, 0, "");

        private static final int LONGEST_PROBLEM = 300;

        public WorkerHealth {
            problem = ShortText.of(problem, LONGEST_PROBLEM);
        }

        /** The same with a problem, unless it has one already. */
        public WorkerHealth with(String other) {
            return plus(new WorkerHealth(0, 0, other));
        }

        public WorkerHealth plus(WorkerHealth other) {
            boolean keepsProblem = stalled > 0 || (other.stalled == 0 && !problem.isEmpty());
            return new WorkerHealth(
                    working + other.working, stalled + other.stalled, keepsProblem ? problem : other.problem);
        }
    }

    /**
     * What a queue or a scale target allows.
     *
     * @param problem why it could not be read; if there is one, the rest has no meaning
     * @param pauseMillis between two changes, unless it is configured
     * @param size of a scale target, or {@link BacklogCommand#NO_SIZE}
     * @param allowedSizes ascending; empty for any
     * @param resizeFailure why the last change of size failed; empty if it did not
     * @param dead jobs that were given up
     * @param stuck why some jobs do not move; empty if all do
     * @param needsReplica why the last replica must stay; empty if it may stop
     * @param partitions 0 if the queue has none
     * @param ages empty for a scale target
     */
    record BacklogReading(
            String problem,
            int usefulReplicas,
            long pauseMillis,
            int size,
            List<Integer> allowedSizes,
            String resizeFailure,
            long dead,
            String stuck,
            String needsReplica,
            int partitions,
            Optional<JobAges> ages) {

        @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
        public BacklogReading {}

        /** Without dead or stuck jobs. */
        public BacklogReading(
                String problem,
                int usefulReplicas,
                long pauseMillis,
                int size,
                List<Integer> allowedSizes,
                String resizeFailure) {
            this(
                    problem,
                    usefulReplicas,
                    pauseMillis,
                    size,
                    allowedSizes,
                    resizeFailure,
                    0,
                    "",
                    "",
                    0,
                    Optional.empty());
        }

        public static final BacklogReading NONE = failed("the backlog has not been read yet");

        public static BacklogReading failed(String problem) {
            return new BacklogReading(problem, Integer.MAX_VALUE, 0, BacklogCommand.NO_SIZE, List.of(), "");
        }
    }
}
