package io.swell.equivalence;

import static io.swell.PoolNodes.PATIENCE;
import static io.swell.PoolNodes.actor;
import static io.swell.PoolNodes.ask;
import static io.swell.PoolNodes.reply;
import static io.swell.PoolNodes.stateful;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.OneForOneStrategy;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.javadsl.Receive;
import akka.japi.pf.DeciderBuilder;
import akka.pattern.Patterns;
import akka.routing.Broadcast;
import akka.routing.FromConfig;
import io.swell.PoolNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Whole programs that rely on what a local pool promises. Each runs on a cluster of three nodes, once with Akka's pools and once with {@code
 * router = swell}, where the pools may grow. Both must give the right result.
 */
final class OrdinaryPrograms implements AutoCloseable {

    /** A program creates its pools under the name that it is given. */
    private record Program(String name, Object rightResult, Function<String, Object> run) {}

    static final class Order {
        final int cents = 1_000;
        transient int discount = 0;
    }

    private final List<Program> programs = List.of(
            new Program("tenants", List.of(Map.of("ann", 40L), Map.of("bob", 40L)), this::eachTenantHasAPool),
            new Program(
                    "collectors", List.of(Map.of(0, 40L), Map.of(1, 40L), Map.of(2, 40L)), this::eachNodeHasACollector),
            new Program("values", List.of(Map.of(900, 40L), 40), this::messagesHaveLocalState),
            new Program("callbacks", Map.of("done", 40L), this::aThirdNodeSendsCallbacks),
            new Program("rates", Map.of(1_200, 60L), this::aPeakFollowsABroadcast),
            new Program("resuming", 45, this::actorsResumeAfterBadRows),
            new Program("exports", 100, this::aBatchEndsThePool));

    private final PoolNodes cluster = new PoolNodes();
    private final List<ActorSystem> nodes =
            Stream.generate(() -> cluster.startUp(settings())).limit(3).toList();

    private String settings() {
        String entries = """
                akka.actor.deployment {
                  "PATH-akka" { router = round-robin-pool, nr-of-instances = 2 }
                  "PATH" { router = swell, nr-of-instances = 2 }
                }
                swell.deployments.NAME.autoscaling { max-replicas = 6, slo.wait = 50ms }
                """;
        return programs.stream()
                .map(Program::name)
                .map(name -> entries.replace("PATH", name.equals("tenants") ? "/*/NAME" : "/NAME")
                        .replace("NAME", name))
                .collect(Collectors.joining());
    }

    Stream<DynamicTest> all() {
        return programs.stream()
                .map(program -> dynamicTest(program.name(), () -> {
                    assertThat(program.run().apply(program.name() + "-akka"))
                            .as("with Akka's pools")
                            .isEqualTo(program.rightResult());
                    assertThat(program.run().apply(program.name()))
                            .as("with router = swell")
                            .isEqualTo(program.rightResult());
                }));
    }

    /** Long enough for messages to wait, so that Swell adds actors. */
    private static void work() {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }

    private static Props pool(Props actor) {
        return FromConfig.getInstance().props(actor);
    }

    private static Props collecting(Queue<Object> results) {
        return actor((_, message) -> {
            work();
            results.add(message);
        });
    }

    private static void send(ActorRef to, Object message, int times) {
        IntStream.range(0, times).forEach(_ -> to.tell(message, ActorRef.noSender()));
    }

    private static List<Map<Object, Long>> counts(List<Queue<Object>> results, int inAll) {
        await().atMost(PATIENCE)
                .until(() -> results.stream().mapToInt(Queue::size).sum() >= inAll);
        return results.stream()
                .map(each -> each.stream().collect(Collectors.groupingBy(it -> it, Collectors.counting())))
                .toList();
    }

    private static List<Queue<Object>> queues(int number) {
        return Stream.<Queue<Object>>generate(ConcurrentLinkedQueue::new)
                .limit(number)
                .toList();
    }

    private Object eachTenantHasAPool(String name) {
        List<Queue<Object>> ledgers = queues(2);
        List<ActorRef> writers = ledgers.stream()
                .map(ledger -> nodes.getFirst()
                        .actorOf(actor((tenant, _) ->
                                reply(tenant, tenant.getContext().actorOf(pool(collecting(ledger)), name)))))
                .map(tenant -> (ActorRef) ask(tenant, "open"))
                .toList();
        send(writers.getFirst(), "ann", 40);
        send(writers.getLast(), "bob", 40);
        return counts(ledgers, 80);
    }

    private Object eachNodeHasACollector(String name) {
        List<Queue<Object>> collectors = queues(nodes.size());
        List<ActorRef> pools = IntStream.range(0, nodes.size())
                .mapToObj(node -> nodes.get(node).actorOf(pool(collecting(collectors.get(node))), name))
                .toList();
        IntStream.range(0, nodes.size()).forEach(node -> send(pools.get(node), node, 40));
        return counts(collectors, 120);
    }

    /** Each node creates the pool, as copies of one program do. */
    private ActorRef onEachNode(Props pool, String name) {
        return nodes.stream().map(node -> node.actorOf(pool, name)).toList().getLast();
    }

    private Object messagesHaveLocalState(String name) {
        List<Queue<Object>> prices = queues(1);
        ActorRef clerks = onEachNode(
                pool(actor((_, message) -> {
                    work();
                    if (message instanceof Order order) {
                        prices.getFirst().add(order.cents - order.discount);
                    } else {
                        ((AtomicInteger) message).incrementAndGet();
                    }
                })),
                name);
        AtomicInteger pages = new AtomicInteger();
        Order order = new Order();
        order.discount = 100;
        send(clerks, pages, 40);
        send(clerks, order, 40);
        await().atMost(PATIENCE).until(() -> pages.get() == 40);
        return List.of(counts(prices, 40).getFirst(), pages.get());
    }

    private Object aThirdNodeSendsCallbacks(String name) {
        List<Queue<Object>> results = queues(1);
        Runnable callback = () -> results.getFirst().add("done");
        send(onEachNode(pool(actor((_, message) -> ((Runnable) message).run())), name), callback, 40);
        return counts(results, 40).getFirst();
    }

    private Object aPeakFollowsABroadcast(String name) {
        List<Queue<Object>> prices = queues(1);
        ActorRef pricers = onEachNode(
                pool(stateful(() -> {
                    AtomicInteger percent = new AtomicInteger();
                    return (_, message) -> {
                        if (message instanceof Integer rate) {
                            percent.set(rate);
                        } else {
                            work();
                            prices.getFirst().add(1_000 + 10 * percent.get());
                        }
                    };
                })),
                name);
        pricers.tell(new Broadcast(20), ActorRef.noSender());
        send(pricers, "price", 60);
        return counts(prices, 60).getFirst();
    }

    /** Writes its rows only when it stops, so a restart loses them. */
    private static final class Writer extends AbstractActor {
        private final AtomicInteger written;
        private int buffered;

        Writer(AtomicInteger written) {
            this.written = written;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Integer.class, row -> {
                        work();
                        buffered += Integer.signum(100 / row);
                    })
                    .build();
        }

        @Override
        public void preRestart(Throwable cause, Optional<Object> message) {}

        @Override
        public void postStop() {
            written.addAndGet(buffered);
        }
    }

    private Object actorsResumeAfterBadRows(String name) {
        SupervisorStrategy resume = new OneForOneStrategy(
                false, DeciderBuilder.matchAny(_ -> SupervisorStrategy.resume()).build());
        return export(
                FromConfig.getInstance().withSupervisorStrategy(resume),
                name,
                IntStream.range(0, 50).map(row -> row % 10));
    }

    private Object aBatchEndsThePool(String name) {
        return export(FromConfig.getInstance(), name, IntStream.rangeClosed(1, 100));
    }

    /** The rows that are written when the pool has ended. */
    private int export(FromConfig pool, String name, IntStream rows) {
        AtomicInteger written = new AtomicInteger();
        ActorRef writers = onEachNode(pool.props(Props.create(Writer.class, () -> new Writer(written))), name);
        rows.forEach(row -> writers.tell(row, ActorRef.noSender()));
        Patterns.gracefulStop(writers, PATIENCE, new Broadcast(PoisonPill.getInstance()))
                .toCompletableFuture()
                .join();
        return written.get();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
