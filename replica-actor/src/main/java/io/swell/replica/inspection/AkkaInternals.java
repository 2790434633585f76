package io.swell.replica.inspection;

import akka.actor.ActorCell;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The internal members of Akka on which Swell's actors and measurements rest. Any version may drop one, and a member that is only read by
 * reflection would then be missed without a word.
 */
public final class AkkaInternals {

    /**
     * A class, and fields or methods of it.
     *
     * @param members the ends of their names, since Scala puts prefixes before private ones
     * @param loss what goes wrong without them
     */
    record Use(String type, List<String> members, String loss) {}

    private static final Logger LOG = LoggerFactory.getLogger(AkkaInternals.class);

    private static final String PROPS = "_props";
    private static final String NO_ACTORS = "actors cannot run as replicas";
    private static final String NO_SHARDING_CHECKS = "the checks of Cluster Sharding miss wrong settings";

    private static final String NO_TIMERS = "actors are stopped before their timers have fired";

    private static final List<Use> OF_ACTORS = List.of(
            new Use(
                    "akka.actor.ActorCell",
                    List.of("invoke", "handleInvokeFailure", "mailbox", "currentMessage"),
                    NO_ACTORS),
            new Use(
                    "akka.dispatch.Mailbox",
                    List.of("messageQueue", "shouldProcessMessage", "isSuspended", "isScheduled", "isClosed"),
                    NO_ACTORS),
            new Use("akka.dispatch.SystemMessageQueue", List.of("hasSystemMessages"), NO_ACTORS),
            new Use("akka.dispatch.Mailboxes", List.of("getMailboxType", "getMailboxRequirement"), NO_ACTORS),
            new Use("akka.dispatch.MessageDispatcher", List.of("registerForExecution", "configurator"), NO_ACTORS),
            new Use("akka.pattern.HandleBackoff", List.of(), NO_ACTORS),
            new Use("akka.actor.typed.internal.InterceptorImpl", List.of("interceptor", "nestedBehavior"), NO_ACTORS),
            new Use("akka.actor.typed.internal.AbstractSupervisor", List.of(), NO_ACTORS),
            new Use("akka.actor.typed.internal.Supervisor", List.of("apply"), NO_ACTORS),
            new Use("akka.actor.typed.internal.UnstashException", List.of("cause", "behavior"), NO_ACTORS),
            new Use("akka.actor.typed.internal.BehaviorImpl$FailedBehavior", List.of("cause"), NO_ACTORS),
            new Use(
                    "akka.actor.ActorCell",
                    List.of(PROPS),
                    "the stash-capacity of a classic actor's mailbox is ignored"),
            new Use(
                    "akka.actor.ActorCell",
                    List.of("tellWatchersWeDied"),
                    "System.exit in an actor waits for that actor"),
            new Use("akka.actor.StashSupport", List.of("$theStash"), "messages in a classic stash are no load"),
            new Use(
                    "akka.actor.typed.internal.StashBufferImpl",
                    List.of("ctx"),
                    "messages in a StashBuffer are no load"),
            new Use(
                    "akka.actor.typed.internal.adapter.ActorContextAdapter",
                    List.of("_currentActorThread"),
                    "the CPU time of an actor's children is not measured"),
            new Use("akka.actor.typed.internal.adapter.ActorAdapter", List.of("_ctx", "currentBehavior"), NO_TIMERS),
            new Use("akka.actor.typed.internal.adapter.ActorContextAdapter", List.of("$$_timer"), NO_TIMERS),
            new Use("akka.actor.typed.internal.TimerSchedulerImpl", List.of("timers"), NO_TIMERS),
            new Use("akka.actor.typed.internal.TimerSchedulerImpl$Timer", List.of("repeat", "task"), NO_TIMERS),
            new Use("akka.actor.AbstractActorWithTimers", List.of("Timers$$_timers"), NO_TIMERS),
            new Use("akka.actor.TimerSchedulerImpl", List.of("timers"), NO_TIMERS),
            new Use("akka.actor.TimerSchedulerImpl$Timer", List.of("repeat", "task"), NO_TIMERS),
            new Use("akka.actor.AbstractFSM", List.of("FSM$$timers", "FSM$$timeoutFuture"), NO_TIMERS),
            new Use("akka.actor.FSM$Timer", List.of("ref"), NO_TIMERS),
            new Use("akka.actor.ActorCell", List.of("$$receiveTimeoutData"), NO_TIMERS));

    /** Only if Cluster Sharding is on the class path. */
    private static final List<Use> OF_SHARDING = List.of(
            new Use("akka.cluster.singleton.ClusterSingletonManager", List.of("$$settings"), NO_SHARDING_CHECKS),
            new Use("akka.cluster.sharding.ShardCoordinator", List.of("$$allocationStrategy"), NO_SHARDING_CHECKS));

    /** For each class, its fields by the ends of their names. */
    private static final ClassValue<Map<String, Optional<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Optional<Field>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private AkkaInternals() {}

    /** Logs what is missing. For the start of a node. */
    public static void warnIfMissing() {
        problems().forEach(problem -> LOG.warn("{}. Use a version that Swell supports.", problem));
    }

    /** A sentence for each missing member. */
    public static List<String> problems() {
        boolean hasSharding = find("akka.cluster.sharding.ClusterSharding") != null;
        return Stream.concat(OF_ACTORS.stream(), hasSharding ? OF_SHARDING.stream() : Stream.empty())
                .flatMap(AkkaInternals::problemsOf)
                .toList();
    }

    static Stream<String> problemsOf(Use use) {
        Class<?> type = find(use.type);
        Stream<String> missing = type == null
                ? Stream.of(use.type)
                : use.members.stream()
                        .filter(name -> !has(type, name))
                        .map(name -> use.type + "." + name.replace("$", ""));
        return missing.map(name -> "This version of Akka lacks " + name + ", so " + use.loss);
    }

    private static boolean has(Class<?> type, String name) {
        try {
            return Stream.<Member>concat(Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredMethods()))
                    .anyMatch(member -> member.getName().endsWith(name));
        } catch (LinkageError ofItsSignatures) {
            return false;
        }
    }

    private static @Nullable Class<?> find(String name) {
        try {
            return Class.forName(name, false, AkkaInternals.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError absent) {
            return null;
        }
    }

    /** The value of the field whose name has this end; null without an owner, or without that field. */
    static @Nullable Object read(@Nullable Object owner, String nameEnd) {
        if (owner == null) {
            return null;
        }
        Field field = FIELDS.get(owner.getClass())
                .computeIfAbsent(nameEnd, _ -> fieldOf(owner.getClass(), nameEnd))
                .orElse(null);
        try {
            return field == null ? null : field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible: " + field, e);
        }
    }

    private static Optional<Field> fieldOf(Class<?> type, String nameEnd) {
        try {
            return Stream.<Class<?>>iterate(type, it -> it != null, Class::getSuperclass)
                    .flatMap(it -> Stream.of(it.getDeclaredFields()))
                    .filter(field -> field.getName().endsWith(nameEnd) && field.trySetAccessible())
                    .findFirst();
        } catch (LinkageError ofAbsentLibrary) {
            return Optional.empty();
        }
    }

    /** Accessible; null if it is missing. */
    public static @Nullable Field propsOfCell() {
        return fieldOf(ActorCell.class, PROPS).orElse(null);
    }
}
