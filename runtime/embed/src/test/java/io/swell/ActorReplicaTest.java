package io.swell;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestHandler;
import io.swell.shared.text.Failures;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Actors with their own protocols are replicas on a node that has no handle. Another node calls them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ActorReplicaTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final CallOptions FOR_AN_HOUR = CallOptions.defaults().withTimeout(Duration.ofHours(1));

    record Parcel(int grams) {}

    record Postage(int cents) {}

    record Weigh(Parcel parcel, ActorRef<Postage> replyTo) {}

    record Address(String street) {}

    record Verify(Address address, ActorRef<StatusReply<Address>> replyTo) {}

    private final int seed = FreePorts.one();
    private final Swell server = node(seed, "controller, replica")
            .handler("postage", replica -> RequestHandler.ofBehavior(Parcel.class, Postage.class, scales(), Weigh::new))
            .handler("fixed", replica -> RequestHandler.ofBehavior(Parcel.class, Postage.class, scales(), Weigh::new))
            .handler(
                    "addresses",
                    replica ->
                            RequestHandler.ofBehaviorWithStatus(Address.class, Address.class, verifier(), Verify::new))
            .handler(
                    "hanging",
                    replica ->
                            (number, request) -> number.equals(0) ? new CompletableFuture<>() : completedFuture(number))
            .start();
    private final Swell swell = node(0, "handle").start();

    /** Does not answer for an empty parcel. */
    static Behavior<Weigh> scales() {
        return Behaviors.supervise(Behaviors.<Weigh>receiveMessage(weigh -> {
                    if (weigh.parcel().grams() < 0) {
                        throw new IllegalArgumentException("the scales are broken");
                    }
                    if (weigh.parcel().grams() > 0) {
                        weigh.replyTo().tell(new Postage(2 * weigh.parcel().grams()));
                    }
                    return Behaviors.same();
                }))
                .onFailure(SupervisorStrategy.restart().withLoggingEnabled(false));
    }

    private static Behavior<Verify> verifier() {
        return Behaviors.receiveMessage(verify -> {
            Address address = verify.address();
            verify.replyTo()
                    .tell(address.street().isEmpty() ? StatusReply.error("no street") : StatusReply.success(address));
            return Behaviors.same();
        });
    }

    private NodeBuilder node(int port, String roles) {
        return Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = %d
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                swell { cluster.state-folder = null, longest-job = 1s }
                swell.deployments {
                  postage { max-ongoing-requests = auto, autoscaling.max-replicas = 1 }
                  hanging { max-ongoing-requests = auto, autoscaling.max-replicas = 1 }
                  fixed { max-ongoing-requests = 2, abandoned-request-timeout = 1h, autoscaling.max-replicas = 1 }
                  addresses {}
                }
                """.formatted(port, seed, roles)));
    }

    @AfterAll
    void stop() {
        swell.close();
        server.close();
    }

    @Test
    void aStatusReplyBecomesTheResponseOrTheFailure() {
        var addresses = swell.handle("addresses", Address.class, Address.class);

        assertThat(addresses.call(new Address("Quay"))).succeedsWithin(PATIENCE).isEqualTo(new Address("Quay"));
        assertThat(failureOf(addresses.call(new Address("")))).hasMessageContaining("no street");
    }

    @Test
    void anExceptionFailsItsCallAlthoughASupervisorHandlesIt() {
        var postage = swell.handle("postage", Parcel.class, Postage.class);

        assertThat(failureOf(postage.call(new Parcel(-1)))).hasMessageContaining("the scales are broken");
        assertThat(postage.call(new Parcel(1))).succeedsWithin(PATIENCE);
    }

    @Test
    void missingRepliesOfTheActorHoldUpNoOtherCall() {
        losesMoreRepliesThanItHasSlots(
                swell.handle("postage", Parcel.class, Postage.class), new Parcel(1), new Parcel(0));
    }

    @Test
    void stagesThatNeverCompleteHoldUpNoOtherCall() {
        losesMoreRepliesThanItHasSlots(swell.handle("hanging", Integer.class, Integer.class), 1, 0);
    }

    private static <Q, A> void losesMoreRepliesThanItHasSlots(DeploymentHandle<Q, A> handle, Q sound, Q bad) {
        List<CompletableFuture<A>> lost = new ArrayList<>();
        for (int i = 1; i <= 200; i++) {
            assertThat(handle.call(sound)).succeedsWithin(PATIENCE);
            if (i % 10 == 0) {
                lost.add(handle.call(FOR_AN_HOUR, bad).toCompletableFuture());
            }
        }
        assertThat(lost).noneMatch(CompletableFuture::isDone);
        lost.forEach(call -> call.cancel(false));
    }

    @Test
    void fixedSlotsAreFreeAfterTheTimeout() {
        var fixed = swell.handle("fixed", Parcel.class, Postage.class);
        CallOptions briefly = CallOptions.defaults().withTimeout(Duration.ofMillis(200));
        for (int i = 0; i < 4; i++) {
            assertThat(fixed.call(new Parcel(3))).succeedsWithin(PATIENCE).isEqualTo(new Postage(6));
            assertThat(failureOf(fixed.call(briefly, new Parcel(0))).kind()).isEqualTo(RequestFailure.Kind.TIMEOUT);
        }
    }

    private static RequestFailure failureOf(CompletionStage<?> call) {
        return (RequestFailure) Failures.unwrap(call.handle((response, failure) -> failure)
                .toCompletableFuture()
                .join());
    }
}
