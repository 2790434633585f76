package io.swell.spring.listeners;

import static io.swell.spring.listeners.AnnotatedListener.require;

import io.swell.worker.Backlog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.AmqpIOException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.MethodRabbitListenerEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** The queues of a {@code @RabbitListener}: their lengths, and what follows from the application's declarations. */
final class RabbitQueues {

    /** Far longer than the launch of a node. */
    private static final Duration SAFE_TO_WAIT = Duration.ofHours(1);

    private final AbstractMessageListenerContainer container;
    private final RabbitTemplate broker;
    private final List<Queue> declared;
    private final Optional<AmqpAdmin> admin;
    private boolean hasDeclaredAgain;

    /** @throws IllegalArgumentException if replicas could not share a queue */
    RabbitQueues(
            AbstractMessageListenerContainer container,
            MethodRabbitListenerEndpoint endpoint,
            ApplicationContext context) {
        this.container = container;
        this.broker = new RabbitTemplate(container.getConnectionFactory());
        require(!names().isEmpty(), "it names no queue");
        this.declared = Stream.of(
                        endpoint.getQueues().stream(),
                        context.getBeanProvider(Queue.class).stream(),
                        context.getBeanProvider(Declarables.class).stream()
                                .flatMap(all -> all.getDeclarablesByType(Queue.class).stream()))
                .flatMap(some -> some)
                .filter(queue -> names().contains(queue.getActualName()))
                .toList();
        declared.forEach(RabbitQueues::requireShared);
        this.admin = Optional.ofNullable(endpoint.getAdmin())
                .or(() -> Optional.ofNullable(
                        context.getBeanProvider(AmqpAdmin.class).getIfUnique()))
                .filter(_ -> SpringField.RABBIT_AUTO_DECLARE.get(container, Boolean.class));
    }

    private static void requireShared(Queue queue) {
        String name = "the queue " + queue.getName();
        require(
                !queue.isExclusive()
                        && !queue.isAutoDelete()
                        && !queue.getName().isEmpty(),
                name + " is anonymous, exclusive or auto-delete, so it does not outlast a replica");
        require(
                !"stream".equals(queue.getArguments().get("x-queue-type")),
                name + " is a stream, so each replica would get every message");
        require(
                !Boolean.parseBoolean(String.valueOf(queue.getArguments().get("x-single-active-consumer"))),
                name + " has a single active consumer");
    }

    List<String> names() {
        return List.of(container.getQueueNames());
    }

    boolean includeQuorum() {
        return declared.stream()
                .anyMatch(queue -> "quorum".equals(queue.getArguments().get("x-queue-type")));
    }

    /** Whether the application declares each as a classic queue without priorities. No policy of the broker can add those. */
    boolean ignorePriorities() {
        return !includeQuorum()
                && declared.stream()
                        .filter(queue ->
                                queue.shouldDeclare() && !queue.getArguments().containsKey("x-max-priority"))
                        .map(Queue::getActualName)
                        .toList()
                        .containsAll(names());
    }

    /** The lowest value that the application declares for this argument; {@link Long#MAX_VALUE} for none. */
    long lowest(String argument) {
        return declared.stream()
                .map(queue -> queue.getArguments().get(argument))
                .filter(Objects::nonNull)
                .mapToLong(value -> number(value.toString()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Why the broker may drop messages that no consumer holds; empty if it keeps them. */
    String whyLossy() {
        for (Queue queue : declared) {
            Map<String, Object> arguments = queue.getArguments();
            for (String key : List.of("x-expires", "x-max-length", "x-max-length-bytes", "x-message-ttl")) {
                Object value = arguments.get(key);
                if (value != null && (!key.equals("x-message-ttl") || isShort(number(value.toString())))) {
                    return "the queue " + queue.getName() + " has " + key
                            + ", and may drop messages without a consumer";
                }
            }
        }
        return "";
    }

    /** Whether a message with this time to live could expire before a replica has started. */
    static boolean isShort(long millis) {
        return millis < SAFE_TO_WAIT.toMillis();
    }

    /** A limit that is no number counts as the tightest. */
    static long number(String limit) {
        try {
            return Long.parseLong(limit);
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    /** The ready messages of all queues, and the consumers that share them. */
    record Depth(long ready, int consumers) {
        static final Depth NONE = new Depth(0, 0);
    }

    /** Leaves out the queues that cannot be read, which {@link #backlog} reports. */
    Depth depth() {
        Depth all = Depth.NONE;
        for (String name : names()) {
            try {
                var queue = Objects.requireNonNull(broker.execute(channel -> channel.queueDeclarePassive(name)));
                all = new Depth(
                        all.ready() + queue.getMessageCount(), Math.max(all.consumers(), queue.getConsumerCount()));
            } catch (AmqpException _) {
                // the other queues still count
            }
        }
        return all;
    }

    /** The ready messages. Throws if the broker cannot be reached, or no queue can be read. One call at a time. */
    Backlog backlog() {
        List<String> names = names();
        long waiting = 0;
        List<AmqpException> failures = new ArrayList<>();
        for (String name : names) {
            try {
                waiting += Optional.ofNullable(broker.execute(channel -> channel.messageCount(name)))
                        .orElseThrow();
            } catch (AmqpIOException e) {
                failures.add(e);
            }
        }
        if (failures.isEmpty()) {
            hasDeclaredAgain = false;
            return Backlog.of(waiting);
        }
        declareAgain();
        if (failures.size() == names.size()) {
            throw failures.getFirst();
        }
        String problem = "a queue cannot be read ("
                + NestedExceptionUtils.getMostSpecificCause(failures.getFirst()).getMessage() + ")";
        return Backlog.of(waiting).problem(problem).needsReplica(problem);
    }

    /** A replica would do so too, but it may first need a node, and the exchange drops messages meanwhile. */
    private void declareAgain() {
        if (!hasDeclaredAgain && !declared.isEmpty()) {
            hasDeclaredAgain = true;
            admin.ifPresent(AmqpAdmin::initialize);
        }
    }
}
