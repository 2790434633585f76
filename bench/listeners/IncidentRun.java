package io.swell.spring.listeners;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;

/** One application that meets an {@link Incident}, with its producer. A job waits until its first attempt that can succeed. */
final class IncidentRun implements Work, AutoCloseable {

    private static final String FAILING = "failing";

    /** Jobs that have not begun when none has for so long are lost. */
    private static final long QUIET_NANOS = 20_000_000_000L;

    /**
     * @param lost the numbers of those jobs
     * @param counted late jobs, by Swell's metric
     * @param unmeasured by Swell's last status; empty if it has a share of late jobs
     */
    record Result(long late, List<Integer> lost, double counted, String unmeasured, int peak) {}

    @Import(BootSupport.class)
    record OnRabbit(Work work) {
        @SwellDeployment("invoices")
        @RabbitListener(queues = "${queue}")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    @Import(BootSupport.class)
    record OnKafka(Work work) {
        @SwellDeployment("invoices")
        @KafkaListener(id = "${queue}", topics = "${queue}")
        void send(String invoice) throws Exception {
            work.run(invoice);
        }
    }

    private final TestBroker broker;
    private final Incident incident;
    private final String queue;
    private final Optional<PostgresRows> database;
    private final ConfigurableApplicationContext application;
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Map<Integer, Double> waits = new ConcurrentHashMap<>();
    private volatile long recoversNanos = System.nanoTime();
    private volatile long lastBegunNanos;
    private int peak;

    IncidentRun(TestBroker broker, Incident incident, boolean withSwell) throws Exception {
        this.broker = broker;
        this.incident = incident;
        this.queue = incident.word() + (withSwell ? "" : "-plain");
        this.database = incident == Incident.FULL_DATABASE ? Optional.of(new PostgresRows()) : Optional.empty();
        Map<String, Object> beans = new HashMap<>(Map.of("meters", meters));
        if (broker instanceof RabbitServer rabbit) {
            Queue declared = new Queue(queue, true, false, false, incident.queueArguments());
            rabbit.admin().declareQueue(declared);
            if (!incident.hasOutsideLimit()) {
                beans.put("declared", declared);
            }
        } else if (broker instanceof SqsServer sqs) {
            sqs.create(queue, Map.of());
        } else {
            broker.create(queue);
        }
        Class<?> type = broker instanceof RabbitServer ? OnRabbit.class : broker instanceof KafkaServer ? OnKafka.class : broker.application();
        application = ListenerNode.builder(type, this)
                .initializers((ConfigurableApplicationContext context) -> beans.forEach(context.getBeanFactory()::registerSingleton))
                .run(arguments(withSwell));
        TestBroker.await().ignoreExceptions().until(() -> status().map(it -> it.running() == 1).orElse(true));
    }

    private String[] arguments(boolean withSwell) {
        List<String> own = new ArrayList<>(List.of(
                "queue=" + queue,
                "swell.enabled=" + withSwell,
                "swell.replica-host.resources.cpu=20",
                "logging.level.org.springframework.amqp.rabbit.listener.ConditionalRejectingErrorHandler=off",
                "swell.deployments.invoices.max-ongoing-requests=1",
                ListenerNode.SCALING + "min-replicas=1",
                ListenerNode.SCALING + "max-replicas=" + IncidentTrial.MOST_REPLICAS,
                ListenerNode.SCALING + "slo.wait=" + incident.goalSeconds() + "s"));
        if (incident == Incident.OWN_PREFETCH) {
            own.add("spring.rabbitmq.listener.simple.prefetch=250");
        }
        return Stream.of(ListenerBench.arguments(broker, own.toArray(String[]::new)))
                .filter(argument -> !argument.contains("default-requeue-rejected")) // by default, a failed message returns
                .toArray(String[]::new);
    }

    @Override
    public void run(String message) throws Exception {
        if (System.nanoTime() - recoversNanos < 0 || (incident == Incident.POISON && message.equals(FAILING))) {
            Thread.sleep(incident == Incident.OUTAGE ? 200 : 10);
            throw new IOException("the mail server refuses it");
        } else if (message.equals(FAILING)) {
            return;
        }
        String[] words = message.split(" ");
        lastBegunNanos = System.nanoTime();
        waits.putIfAbsent(Integer.valueOf(words[0]), (System.nanoTime() - Long.parseLong(words[1])) / 1e9);
        if (database.isPresent()) {
            database.get().update(Integer.parseInt(words[0]), incident.jobMillis());
        } else {
            Thread.sleep(incident.jobMillis());
        }
    }

    Result play() throws Exception {
        Thread.sleep(5_000); // for the consumer to connect
        if (incident == Incident.OUTAGE || incident == Incident.POISON) {
            recoversNanos = System.nanoTime() + 600_000_000_000L;
            broker.send(queue, List.of(FAILING));
            recoversNanos = System.nanoTime() + 2_000_000_000L;
            Thread.sleep(17_000);
        } else if (incident == Incident.OUTAGE_WITH_BACKLOG) {
            recoversNanos = System.nanoTime() + 4_000_000_000L;
        }
        FutureTask<Void> producer = new FutureTask<>(this::produce);
        new Thread(producer).start();
        lastBegunNanos = System.nanoTime();
        while (!producer.isDone() || (waits.size() < incident.jobs() && System.nanoTime() - lastBegunNanos < QUIET_NANOS)) {
            Thread.sleep(1_000);
            status().ifPresent(this::note);
        }
        producer.get();
        Thread.sleep(4_000); // for the last reports
        return new Result(
                waits.values().stream().filter(wait -> wait > incident.goalSeconds()).count(),
                IntStream.range(0, incident.jobs()).filter(job -> !waits.containsKey(job)).boxed().toList(),
                status().isPresent() ? meters.get("swell.jobs.late").functionCounter().count() : 0,
                status().flatMap(it -> it.unmeasured()).orElse(""),
                peak);
    }

    private void note(DeploymentStatus status) {
        peak = Math.max(peak, status.running());
        System.out.printf("%s %tT begun=%d replicas=%d %s%n", queue, LocalTime.now(), waits.size(), status.running(), status.reason());
    }

    private Void produce() throws Exception {
        long dueNanos = System.nanoTime();
        if (incident.perSecond() == 0) {
            broker.send(queue, IntStream.range(0, incident.jobs()).mapToObj(job -> job + " " + System.nanoTime()).toList());
            return null;
        }
        Random random = new Random(1);
        for (int job = 0; job < incident.jobs(); job++) {
            dueNanos += Math.round(1e9 * random.nextExponential() / incident.perSecond());
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            int priority = incident == Incident.PRIORITY && job % 10 != 0 ? 5 : 0;
            ((RabbitServer) broker).admin().getRabbitTemplate().convertAndSend("", queue, job + " " + System.nanoTime(), message -> {
                message.getMessageProperties().setPriority(priority);
                if (incident == Incident.REPLAY) {
                    message.getMessageProperties().setTimestamp(Date.from(Instant.now().minus(Duration.ofDays(1))));
                }
                return message;
            });
        }
        return null;
    }

    /** Empty for the plain listener. */
    private Optional<DeploymentStatus> status() {
        return Optional.ofNullable(application.getBeanProvider(Swell.class).getIfAvailable())
                .map(swell -> swell.status(TestBroker.PATIENCE).toCompletableFuture().join().deployments().get(0));
    }

    @Override
    public void close() {
        application.close();
        database.ifPresent(PostgresRows::close);
    }
}
