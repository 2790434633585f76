package io.swell.node.providers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.node.remoting.NodeSecret;
import io.swell.shared.config.ResourceAmounts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The training run of a {@link StartCache}: a pool's node joins a lone node, answers some messages and leaves, all in one JVM. The
 * program's jars are on the class path, but none of their settings is read, so none of their code runs.
 */
public final class Rehearsal {

    /** Has what messages usually have, so that their serializers are loaded. */
    public record Question(int number, String text, List<Double> values, ActorRef<Answer> replyTo) {}

    /** The reply to a question. */
    public record Answer(long number) {}

    private static final String DEPLOYMENT = "rehearsal";
    private static final int QUESTIONS = 50;

    /** A busy machine leaves this JVM little time. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private Rehearsal() {}

    public static void main(String[] arguments) {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            Runtime.getRuntime().halt(1);
        });
        Thread.currentThread().setContextClassLoader(new OwnResources());
        keepTheProgramsLogsClosed();
        Swell first = start(ConfigFactory.parseString("""
                akka.cluster.roles = [controller, handle]
                akka.remote.artery.canonical.port = 0
                swell.cluster.state-folder = null
                swell.deployments.rehearsal.autoscaling { slo.wait = 500ms, max-replicas = 2 }
                """));
        ActorSystem<?> system = first.system();
        ProcessConfig config = ProcessConfig.parse(configOfChild(system).render());
        NodeSecret.adopt(config.secret());
        Swell second = start(ConfigFactory.parseString("akka.coordinated-shutdown.exit-jvm = off")
                .withFallback(config.whole()));
        ActorRef<Question> router =
                system.systemActorOf(first.router(DEPLOYMENT, Question.class), DEPLOYMENT, Props.empty());
        for (int i = 0; i < QUESTIONS; i++) {
            AskPattern.<Question, Answer>ask(
                            router, to -> new Question(1, "", List.of(0.5), to), PATIENCE, system.scheduler())
                    .toCompletableFuture()
                    .join();
        }
        second.close();
        Runtime.getRuntime().halt(0);
    }

    private static ProcessConfig configOfChild(ActorSystem<?> system) {
        Config parent = system.settings().config();
        Config own = ProcessConfig.differences(
                parent,
                new ProcessConfig.Identity(DEPLOYMENT, DEPLOYMENT, List.of()),
                ResourceAmounts.NONE,
                List.of(Cluster.get(system).selfAddress().toString()));
        String secret = NodeSecret.of(system).shared().text();
        return new ProcessConfig(system.name(), "", List.of(), ProcessConfig.merge(parent, own), own, secret);
    }

    private static Swell start(Config config) {
        return Swell.node(config)
                .actor(DEPLOYMENT, Question.class, Behaviors.<Question>receiveMessage(question -> {
                    question.replyTo().tell(new Answer(question.number()));
                    return Behaviors.same();
                }))
                .start();
    }

    /** A second JVM must not roll the program's log files, or connect to its log server. */
    private static void keepTheProgramsLogsClosed() {
        if (has("ch/qos/logback/classic/Logger.class")) {
            System.setProperty("logback.configurationFile", "io/swell/node/providers/rehearsal-logback.xml");
            System.setProperty("slf4j.provider", "ch.qos.logback.classic.spi.LogbackServiceProvider");
        } else if (has("org/slf4j/helpers/Reporter.class")) {
            System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        } else {
            throw new IllegalStateException("the program's logs can be kept closed only with Logback or SLF4J 2.0.10");
        }
    }

    private static boolean has(String resource) {
        return ClassLoader.getSystemResource(resource) != null;
    }

    /** Hides the resources of all jars but those of Akka and Swell: configuration, extensions and services. */
    private static final class OwnResources extends ClassLoader {
        private static final List<String> PACKAGES = Stream.of(
                        akka.Done.class.getPackageName(), Swell.class.getPackageName(), "com.typesafe.sslconfig")
                .map(name -> name.replace('.', '/') + "/")
                .toList();

        OwnResources() {
            super(ClassLoader.getSystemClassLoader());
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                    .filter(OwnResources::isOwn)
                    .toList());
        }

        @Override
        public @Nullable URL getResource(String name) {
            return resources(name).findFirst().orElse(null);
        }

        private static boolean isOwn(URL resource) {
            try {
                return !(resource.openConnection() instanceof JarURLConnection jar)
                        || jar.getJarFile().stream()
                                .anyMatch(entry -> PACKAGES.stream().anyMatch(entry.getName()::startsWith));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
