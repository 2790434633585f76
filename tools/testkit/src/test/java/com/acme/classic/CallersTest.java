package com.acme.classic;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import akka.routing.Broadcast;
import akka.testkit.javadsl.TestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.testkit.SwellTestKit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Code that starts Swell itself, in Akka's test kits. Outside of {@code io.swell}, so that its messages are verified. */
class CallersTest {
    interface Wire {}

    record Twice(int number, akka.actor.typed.ActorRef<Integer> replyTo) implements Wire {}

    static final class Echo extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> getSender().tell(message, getSelf()))
                    .build();
        }
    }

    private static final Config VERIFYING = ConfigFactory.parseString("""
            akka.actor { serialize-messages = on, serialization-bindings."com.acme.classic.CallersTest$Wire" = jackson-json }
            swell.deployments { twice {}, echo {} }
            """);

    @Test
    void theTypedKitRunsARouter() {
        ActorTestKit kit = ActorTestKit.create(SwellTestKit.config(VERIFYING));
        try {
            Swell swell = Swell.node(kit.system())
                    .actor("twice", Twice.class, Behaviors.<Twice>receiveMessage(twice -> {
                        twice.replyTo().tell(2 * twice.number());
                        return Behaviors.same();
                    }))
                    .start();
            TestProbe<Integer> probe = kit.createTestProbe();
            kit.spawn(swell.router("twice", Twice.class)).tell(new Twice(21, probe.getRef()));
            probe.expectMessage(42);
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void theClassicKitStillVerifiesTheProgramsMessages() {
        ActorSystem system = ActorSystem.create("test", SwellTestKit.config(VERIFYING));
        try {
            Swell swell = Swell.node(system)
                    .actor("echo", Object.class, Props.create(Echo.class))
                    .start();
            swell.accept(Clerks.Rate.class);
            ActorRef router = system.actorOf(swell.routerProps("echo"));
            TestKit probe = new TestKit(system);
            probe.watch(router);
            List.of(new Clerks.Rate(1), "one", new Broadcast("all"), PoisonPill.getInstance())
                    .forEach(message -> probe.send(router, message));
            assertThat(probe.receiveN(2)).containsExactly("one", "all");
            probe.expectTerminated(router);
        } finally {
            TestKit.shutdownActorSystem(system);
        }
    }

    @Test
    void oneLineGivesAKitTheSettingsOfANode() {
        ActorTestKit kit = ActorTestKit.create(SwellTestKit.config());
        try {
            assertThat(Swell.node(kit.system()).start().status(Duration.ofMinutes(1)))
                    .succeedsWithin(Duration.ofMinutes(1));
        } finally {
            kit.shutdownTestKit();
        }
    }
}
