package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.AbstractActor;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.cli.command.RootCommand;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands beside a program like the README's, on two CPUs. */
class ActorCommandsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int PORT = FreePorts.one();
    private static final AtomicInteger NOTED = new AtomicInteger();

    record Count(String text, ActorRef<Integer> replyTo) {}

    sealed interface Command {}

    record Halve(int number, ActorRef<StatusReply<Integer>> replyTo) implements Command {}

    record Note(int number) implements Command {}

    record Ignore(ActorRef<String> replyTo) implements Command {}

    static final class Greet implements Command {
        final String name;
        final ActorRef<String> client;

        @JsonCreator
        Greet(@JsonProperty("name") String name, @JsonProperty("client") ActorRef<String> client) {
            this.name = name;
            this.client = client;
        }
    }

    static final class Echo extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("quiet", text -> {})
                    .matchAny(text -> getSender().tell(text + "!", getSelf()))
                    .build();
        }
    }

    private static Swell swell;

    @BeforeAll
    static void start() {
        Config config = ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.coordinated-shutdown.exit-jvm = off
                swell.management { enabled = true, port = %s }
                swell.replica-host.resources.cpu = 2
                swell.deployments { words.autoscaling { max-replicas = 10, slo.wait = 1m }, clerk {}, echo {} }
                """.formatted(PORT));
        swell = Swell.node(config)
                .actor(
                        "words",
                        Count.class,
                        () -> Behaviors.<Count>receiveMessage(count -> {
                            count.replyTo().tell(count.text().split(" ", -1).length);
                            return Behaviors.same();
                        }))
                .actor("clerk", Command.class, ActorCommandsIT::clerk)
                .actor("echo", String.class, akka.actor.Props.create(Echo.class, Echo::new))
                .start();
        await().atMost(PATIENCE).until(() -> run("call words --example").code() == 0);
    }

    private static Behavior<Command> clerk() {
        return Behaviors.receive((context, command) -> {
            if (command instanceof Halve halve) {
                halve.replyTo()
                        .tell(
                                halve.number() % 2 == 0
                                        ? StatusReply.success(halve.number() / 2)
                                        : StatusReply.error("it is odd"));
            } else if (command instanceof Greet greet) {
                context.scheduleOnce(Duration.ofMillis(300), greet.client, "Hello " + greet.name);
            } else if (command instanceof Note note) {
                NOTED.set(note.number());
            }
            return Behaviors.same();
        });
    }

    @AfterAll
    static void stop() {
        swell.close();
    }

    /** Single quotes stand for those of JSON. */
    private static CommandRun run(String line) {
        return CommandRun.of(line.replace('\'', '"'), "--url", "http://127.0.0.1:" + PORT);
    }

    @Test
    void callSuppliesTheReplyToThatItsExampleLeavesOut() {
        assertThat(run("call words --example").output()).isEqualTo("request   {\"text\":\"text\"}\nresponse  1\n");
        assertThat(run("call words {'text':'text'}").output()).isEqualTo("1\n");
    }

    @Test
    void callServesEachKindOfMessage() {
        assertThat(run("call clerk {'@type':'Halve','number':3}").err()).contains("it is odd");
        assertThat(run("call clerk {'@type':'Ignore'} --timeout 1s").code()).isEqualTo(1);
        assertThat(run("call clerk {'@type':'Halve','number':8}").output()).isEqualTo("4\n");
        assertThat(run("call clerk {'@type':'Greet','name':'Ada'}").output()).isEqualTo("\"Hello Ada\"\n");
        assertThat(run("call clerk {'@type':'Note','number':7}").output()).isEqualTo("null\n");
        assertThat(NOTED).hasValue(7);
    }

    @Test
    void callIsTheSenderForAClassicActor() {
        assertThat(run("call echo 'quiet'").output()).isEqualTo("null\n");
        assertThat(run("call echo 'hello'").output()).isEqualTo("\"hello!\"\n");
    }

    @Test
    void scaleRunsMoreActorsThanThereAreCpus() {
        run("scale words 4 --for 5m").output();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("status words --json").output())
                        .contains("\"running\":4", "\"health\":\"healthy\""));
        run("resume words").output();
    }

    @Test
    void aMisspeltRouterShowsWhileItRunsButAMisspeltCommandDoesNot() {
        assertThat(run("call ehco 1").code()).isNotZero();
        Behavior<String> untilTold = Behaviors.setup(context -> {
            context.spawnAnonymous(swell.router("wrods", Count.class))
                    .tell(new Count("one", context.getSystem().ignoreRef()));
            return Behaviors.receiveMessage(any -> Behaviors.stopped());
        });
        ActorRef<String> caller = swell.system().systemActorOf(untilTold, "caller", Props.empty());

        String sentence = "wrods is not deployed, but a router or handle sends to it: correct the name to words";
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("status").out()).contains(sentence));
        CommandRun doctor = run("doctor");
        caller.tell("stop");

        assertThat(doctor.out()).contains(sentence).doesNotContain("ehco");
        assertThat(doctor.code()).isEqualTo(1);
        await().atMost(PATIENCE).until(() -> !run("status").out().contains("wrods"));
    }

    @Test
    void doctorFindsTheNodeWithoutAFileAndBesideThatOfAnotherProgram(@TempDir Path folder) throws IOException {
        await().atMost(PATIENCE).until(() -> run("doctor").code() == 0);
        checkDoctorIn(folder, "no findings in the running cluster");

        Files.writeString(
                folder.resolve("application.conf"),
                "swell { management { enabled = true, port = " + PORT + " }, deployments.sample {} }");
        checkDoctorIn(folder, "has none of its deployments");
    }

    private static void checkDoctorIn(Path folder, String expected) {
        try (ForkedJvm doctor = ForkedJvm.of(RootCommand.class, "doctor")
                .jvmFlags("-Dswell.management.port=" + PORT)
                .through("sh", "-c", "cd \"$0\" && exec \"$@\"", folder.toString())
                .start("doctor")) {
            assertThat(doctor.awaitExit(PATIENCE)).as(doctor.tail()).isZero();
            doctor.awaitLine(expected, PATIENCE);
        }
    }
}
