package io.swell.node.routers;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.routing.Broadcast;
import akka.routing.FromConfig;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.ConfigFactory;
import io.swell.node.LoggedLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code akka.actor.deployment} says about the actors below a pool's routees. Each test also asks Akka's own pool. */
class RouteesChildrenTest {

    /** Takes a path such as {@code a/b}, creates the actors on it, and lets the last one describe itself. */
    static final class Branch extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("", end -> getSender().tell(description(), getSelf()))
                    .match(String.class, path -> {
                        String[] parts = (path + "/").split("/", 2);
                        child(parts[0]).forward(parts[1].replaceFirst("/$", ""), getContext());
                    })
                    .build();
        }

        private ActorRef child(String name) {
            Props props = name.endsWith("pool") ? pool() : Props.create(Branch.class);
            return getContext().findChild(name).orElseGet(() -> getContext().actorOf(props, name));
        }

        private String description() {
            String dispatcher = ((ActorCell) getContext()).dispatcher().id();
            String mailbox = getContext().props().mailbox();
            return (dispatcher.startsWith("my-") ? dispatcher : "-") + " "
                    + (mailbox.startsWith("my-") ? mailbox : "-");
        }
    }

    private static final String ACROSS_NODES = "swell, cluster { enabled = on, max-nr-of-instances-per-node = 2 }";

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String NODE = """
            include "swell-node.conf"
            akka.remote.artery.canonical.port = 0
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            swell.replica-host.resources { cpu = 100, memory = 1TiB }
            swell.deployments { a-pool.replicas = 2, b-pool {}, inner-pool {} }
            my-first { type = Dispatcher, executor = thread-pool-executor }
            my-second = ${my-first}
            my-box.mailbox-type = akka.dispatch.UnboundedDequeBasedMailbox
            akka.actor.deployment {
              /office/a-pool { router = ROUTER, nr-of-instances = 2 }
              /office/b-pool { router = ROUTER }
            }
            """;

    private final List<ActorSystem> systems = new ArrayList<>();

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"round-robin-pool", "swell", ACROSS_NODES})
    void eachPoolsChildrenGetTheirOwnEntries(String router) {
        ActorRef office = office(router, """
                "/office/a-pool/*/writer" { dispatcher = my-first, mailbox = my-box }
                "/office/a-pool/*/page*".dispatcher = my-second
                "/office/a-pool/*/pool" { router = round-robin-pool, nr-of-instances = 3 }
                "/office/a-pool/*/pool/*".dispatcher = my-second
                "/office/a-pool/*/shared-pool" { router = balancing-pool, nr-of-instances = 2 }
                "/office/b-pool/*/*".mailbox = my-box
                "/elsewhere/a-pool/*/other".dispatcher = my-first
                """);

        assertThat(ask(office, "a-pool/writer")).isEqualTo("my-first my-box");
        assertThat(ask(office, "a-pool/page-7")).isEqualTo("my-second -");
        assertThat(ask(office, "a-pool/pool")).isEqualTo("my-second -");
        assertThat(ask(office, "a-pool/shared-pool")).isEqualTo("- -");
        assertThat(ask(office, "a-pool/other")).isEqualTo("- -");
        assertThat(ask(office, "b-pool/writer")).isEqualTo("- my-box");
        assertThat(ask(office, "b-pool/writer/deeper")).isEqualTo("- -");
    }

    @ParameterizedTest
    @ValueSource(strings = {"round-robin-pool", "swell", ACROSS_NODES})
    void theNearestEntryForAllDepthsApplies(String router) {
        ActorRef office = office(router, """
                "/**".dispatcher = my-second
                "/office/**".dispatcher = my-first
                "/office/a-pool/*/files/**".dispatcher = my-second
                "/office/a-pool/*/writer" { dispatcher = my-second, mailbox = my-box }
                """);

        assertThat(ask(office, "a-pool/x/y/z")).isEqualTo("my-first -");
        assertThat(ask(office, "a-pool/files/x/y")).isEqualTo("my-second -");
        assertThat(ask(office, "a-pool/writer")).isEqualTo("my-second my-box");
        assertThat(ask(office, "b-pool/writer")).isEqualTo("my-first -");
    }

    @ParameterizedTest
    @ValueSource(strings = {"round-robin-pool", "swell", ACROSS_NODES})
    void aPoolInsideARouteeMayBeReplacedToo(String router) {
        ActorRef office = office(router, """
                "/office/a-pool/*/inner-pool" { router = ROUTER }
                "/office/a-pool/*/inner-pool/*/writer".dispatcher = my-first
                """);

        assertThat(ask(office, "a-pool/inner-pool/writer")).isEqualTo("my-first -");
    }

    @ParameterizedTest
    @ValueSource(strings = {"round-robin-pool", "swell", ACROSS_NODES})
    void eachRouteeHasTheEntries(String router) {
        ActorSystem system = system(router, """
                /top { router = ROUTER, nr-of-instances = 2, deployment = a-pool }
                "/top/*/writer".dispatcher = my-first
                """);
        TestKit probe = new TestKit(system);

        probe.send(system.actorOf(pool(), "top"), new Broadcast("writer"));

        assertThat(probe.receiveN(2, PATIENCE)).containsOnly("my-first -");
    }

    @Test
    void theStartNamesWhatCannotApply() {
        try (LoggedLines log = new LoggedLines()) {
            system(ACROSS_NODES, """
                    "/office/b-pool/**".dispatcher = my-first
                    /writers { router = round-robin-group, routees.paths = ["/user/office/b-pool/*/writer"] }
                    """);

            assertThat(log.all())
                    .contains(
                            "The pool /office/b-pool follows swell.deployments.b-pool, so these settings have no effect:"
                                    + " the routees.paths of /writers that lie below it.");
        }
    }

    private static Props pool() {
        return FromConfig.getInstance().props(Props.create(Branch.class));
    }

    private static Object ask(ActorRef actor, String path) {
        return Patterns.ask(actor, path, PATIENCE).toCompletableFuture().join();
    }

    private ActorRef office(String router, String entries) {
        return system(router, entries).actorOf(Props.create(Branch.class), "office");
    }

    private ActorSystem system(String router, String entries) {
        String settings = (NODE + "akka.actor.deployment {\n" + entries + "}").replace("ROUTER", router);
        ActorSystem system = ActorSystem.create("office", ConfigFactory.load(ConfigFactory.parseString(settings)));
        systems.add(system);
        return system;
    }
}
