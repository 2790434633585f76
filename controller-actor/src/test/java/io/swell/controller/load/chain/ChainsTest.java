package io.swell.controller.load.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.decision.QueueLimits;
import io.swell.controller.decision.WorkerTraits;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.chain.PlayedChain.Service;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.protocol.ChainStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments that call each other, in virtual time. Replicas start in 10 s. */
class ChainsTest {

    /** With 100 ms of work, it serves 50 calls a second. */
    private static final String FULL = "max-ongoing-requests = 5, autoscaling.max-replicas = 1";

    private static final String TO_ZERO =
            "autoscaling { min-replicas = 0, downscale-to-zero-delay = 5s, look-back-period = 5s }";

    private final PlayedChain chain = new PlayedChain(1, true);

    private static double secondsToCatchUp(int actors, boolean reportsEdges) {
        PlayedChain played = new PlayedChain(1, reportsEdges);
        Service first = played.add("last", 0.04, "").serial();
        for (int i = 1; i < actors; i++) {
            first = played.add("actor-" + i, 0.04, "").serial().calls(first);
        }
        assertThat(played.play(first, 5, 30).services).as("all begin alike").allMatch(it -> it.mostTarget == 1);
        return played.play(first, 80, 90).lastLateArrival - 30;
    }

    private Optional<Link> linkOf(Service service) {
        return chain.autoscaler.chains().linkOf(service.config.id());
    }

    @Test
    void threeActorsInARowCatchUpWithAStepAboutAsSoonAsOne() {
        double alone = secondsToCatchUp(1, true);

        assertThat(secondsToCatchUp(3, true)).isLessThan(1.3 * alone);
        assertThat(secondsToCatchUp(3, false)).isGreaterThan(1.5 * alone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"adaptive", "ongoing-requests"})
    void oneCallWakesAKnownChainFromZeroAndItSleepsAgain(String policy) {
        String settings = TO_ZERO + ", autoscaling.policy = " + policy;
        Service orders = chain.add("orders", 0.04, settings)
                .calls(chain.add("prices", 0.04, settings).calls(chain.add("stock", 0.04, settings)));
        chain.call(orders);
        assertThat(chain.play(orders, 0, 300).latestWait)
                .as("before it is known")
                .isGreaterThan(30);
        assertThat(chain.services).allMatch(service -> service.running == 0);

        chain.call(orders);

        assertThat(chain.play(orders, 0, 300).latestWait).isLessThan(13);
        assertThat(chain.services).allMatch(service -> service.running == 0 && service.mostTarget == 1);
        assertThat(chain.autoscaler.chains().dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aCallerGetsReadyForItsQueueWhileItsCalleeIsStillStarting() {
        Service stock = chain.add("stock", 0.2, "").serial();
        Service orders =
                chain.add("orders", 0.04, "max-ongoing-requests = 40").serial().calls(stock);

        chain.play(orders, 2, 60).play(orders, 80, 10);

        assertThat(orders.scaler().account().chain().isHeldUp()).isTrue();
        assertThat(orders.scaler().target())
                .as("3.2 for the load, 1.5 for trend and reserve, and more for the queue")
                .isGreaterThan(5);
    }

    @Test
    void theStartsOfItsCalleesAreNoCostOfAFirstCall() {
        Service orders = chain.add("orders", 0.04, "max-ongoing-requests = 1")
                .calls(chain.add("prices", 0.04, TO_ZERO).calls(chain.add("stock", 0.04, TO_ZERO)));
        chain.call(orders);
        chain.play(orders, 0, 23).play(orders, 2, 3).play(orders, 0, 10);

        assertThat(orders.mostTarget).isEqualTo(1);
    }

    @Test
    void aCalleeThatFewRequestsNeedStaysAtZero() {
        Service fraud = chain.add("fraud", 0.04, TO_ZERO);
        Service orders = chain.add("orders", 0.04, TO_ZERO).calls(fraud, at -> at < 60 ? 0.1 : 0);
        chain.play(orders, 5, 60).play(orders, 0, 400).call(orders);
        chain.play(orders, 0, 5);

        assertThat(orders.scaler().target()).isEqualTo(1);
        assertThat(fraud.scaler().target()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "max-ongoing-requests = 5",
                "autoscaling { policy = ongoing-requests, target-ongoing-requests = 4 }"
            })
    void aFullDeploymentIsNamedAndItsCallersStayAsTheyAre(String settings) {
        Service ledger = chain.add("ledger", 0.1, FULL);
        Service prices = chain.add("prices", 0.1, settings).calls(ledger);
        Service orders = chain.add("orders", 0.1, settings).calls(prices);
        chain.services.forEach(service -> service.start = 2);
        chain.play(orders, 5, 30).play(orders, 15, 60).play(orders, 30, 60).play(orders, 70, 40);
        int slots = orders.scaler().slots().present();

        chain.play(orders, 70, 260); // long enough for timeouts

        assertThat(orders.mostTarget + prices.mostTarget).isLessThanOrEqualTo(20);
        assertThat(orders.scaler().slots().present()).isEqualTo(slots);
        assertThat(orders.scaler().bottleneck().finding()).isEmpty();
        assertThat(linkOf(orders)).contains(new Link(ledger.config.id(), Link.Limit.MAX_REPLICAS));
        assertThat(linkOf(ledger)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 6, 6, true", "1, 1, 6, false", "10, 6, 40, false"})
    void callersKnowWhetherTheEndOfTheirChainHasLittleRoom(int most, int rate, int seconds, boolean isBehind) {
        Service ledger = chain.add("ledger", 0.3, "max-ongoing-requests = 1, autoscaling.max-replicas = " + most);
        Service prices = chain.add("prices", 0.01, "max-ongoing-requests = 1").calls(ledger);
        Service orders = chain.add("orders", 0.01, "max-ongoing-requests = 4").calls(prices);

        chain.play(orders, 1, 60).play(orders, rate, seconds);

        assertThat(orders.scaler().account().chain().callee() != Callee.HAS_ROOM)
                .isEqualTo(isBehind);
    }

    @ParameterizedTest
    @CsvSource({"true, 60", "true, 2", "false, 2"})
    void aFullCalleeBuysNothingForCallersThatStashOrTimeOut(boolean stashes, double patience) {
        String slots = stashes ? "" : "max-ongoing-requests = 1";
        Service ledger = chain.add("ledger", 0.3, "max-ongoing-requests = 1, autoscaling.max-replicas = 1");
        Service prices = chain.add("prices", 0.05, slots).calls(ledger);
        Service orders = chain.add("orders", 0.05, slots).calls(prices);
        for (Service caller : List.of(orders, prices)) {
            caller.stashes = stashes;
            caller.patience = patience;
            caller.start = 1;
        }

        chain.play(orders, 1, 60).play(orders, 6, 200);

        assertThat(orders.mostTarget + prices.mostTarget).isLessThanOrEqualTo(20);
        assertThat(linkOf(orders)).map(Link::deployment).contains(ledger.config.id());
    }

    @Test
    void aStashingCallerThatDoesNotWaitForItsFullCalleeGetsItsReplicas() {
        Service orders = chain.add("orders", 0.1, "").tells(chain.add("audit", 2, FULL));
        orders.stashes = true;

        chain.play(orders, 5, 60).play(orders, 80, 90);

        assertThat(chain.lastLateArrival).isLessThan(110);
    }

    @Test
    void replicasForCallsThatDoNotComeGoAgainAfterEachBurst() {
        Service store = chain.add("store", 0.6, "").serial();
        Service pages = chain.add("pages", 0.3, "").serial().calls(store, at -> at % 200 < 150 ? 1 : 0);
        pages.start = 1;
        for (int burst = 0; burst < 3; burst++) {
            int before = chain.play(pages, 0.5, 150).autoscaler.target(store.config.id());

            chain.play(pages, 150, 1).play(pages, 0.5, 49);

            assertThat(store.mostTarget).isGreaterThan(before + 2);
            assertThat(store.scaler().target()).isLessThanOrEqualTo(before);
            assertThat(store.scaler().outlook().burstRate()).isLessThan(3);
        }
    }

    @Test
    void aBacklogBuysNoReplicasWhileItsJobsWaitForAFullCallee() {
        List<Integer> replicas = new ArrayList<>();
        for (PlayedChain each : List.of(chain, new PlayedChain(1, false))) {
            Service mails = each.add(
                            "mails",
                            0.1,
                            "max-ongoing-requests = 5, autoscaling { slo.wait = null, backlog.drain-within = 1m }")
                    .calls(each.add("ledger", 0.1, FULL));
            each.autoscaler.limit(
                    mails.config.id(),
                    new QueueLimits("", 40, 0, List.of(), "", OptionalLong.of(0), Optional.empty(), WorkerTraits.NONE));
            each.play(mails, 20, 60).play(mails, 70, 400);
            replicas.add(mails.mostTarget);
        }

        assertThat(replicas.get(0)).isLessThanOrEqualTo(10);
        assertThat(replicas.get(1)).as("without edges").isGreaterThan(20);
    }

    @Test
    void aNewControllerFindsTheFullLinkInTheMiddleOfAnOverload() {
        Service ledger = chain.add("ledger", 0.1, FULL);
        Service orders = chain.add("orders", 0.1, "max-ongoing-requests = 5").calls(ledger);
        chain.play(orders, 20, 60).play(orders, 70, 60).failOver();
        int before = orders.mostTarget;

        chain.play(orders, 70, 120);

        assertThat(orders.mostTarget).isLessThanOrEqualTo(before + 2);
        assertThat(linkOf(orders)).map(Link::deployment).contains(ledger.config.id());
    }

    @Test
    void aQueueThatItsDeploymentCannotPassOnBuysItsCalleeNothing() {
        Service stock = chain.add("stock", 0.02, "").serial();
        Service orders = chain.add("orders", 0.08, FULL).calls(stock);

        chain.play(orders, 20, 60).play(orders, 400, 60);

        assertThat(stock.mostTarget)
                .as("50 calls a second fill one, and 400 eight")
                .isLessThanOrEqualTo(3);
        assertThat(linkOf(orders)).isEmpty();
    }

    @Test
    void aCallerThatDoesNotWaitForItsFullCalleeScalesAsIfItWereAlone() {
        Service orders = chain.add("orders", 0.1, "max-ongoing-requests = 5").tells(chain.add("audit", 0.5, FULL));

        chain.play(orders, 20, 60).play(orders, 200, 90);

        assertThat(chain.lastLateArrival).isLessThan(110);
        assertThat(orders.scaler().account().chain().isHindered()).isFalse();
        assertThat(linkOf(orders)).isEmpty();
    }

    @Test
    void aFullCalleeOfAFewRequestsDoesNotStarveTheOthers() {
        PlayedChain control = new PlayedChain(1, false);
        for (PlayedChain each : List.of(chain, control)) {
            Service gateway = each.add("gateway", 0.1, "").calls(each.add("tenant", 1, FULL), at -> 0.1);
            each.play(gateway, 20, 60).play(gateway, 80, 300);
        }

        assertThat(chain.lateShare()).isLessThan(control.lateShare() + 0.02).isLessThan(0.5);
    }

    @Test
    void aCalleeThatAnswersNothingIsNamedAndItsCallerGetsNoReplicaOnTrial() {
        Service ledger = chain.add("ledger", 0.1, "");
        Service orders = chain.add("orders", 0.1, "").calls(ledger);
        int before = chain.play(orders, 20, 300).autoscaler.target(orders.config.id());
        ledger.stalledUntil = 400;

        chain.play(orders, 20, 40);

        assertThat(linkOf(orders)).contains(new Link(ledger.config.id(), Link.Limit.STALLED));
        assertThat(orders.scaler().target()).isEqualTo(before);
    }

    @Test
    void listsCallersAndCalleesWithTheirRatesUntilOneIsRemoved() {
        Service stock = chain.add("stock", 0.01, "");
        Service orders = chain.add("orders", 0.01, "").calls(stock, at -> 2);
        Chains chains = chain.play(orders, 50, 10).autoscaler.chains();

        assertThat(chains.calleesOf(orders.config.id(), chain.micros()))
                .singleElement()
                .satisfies(edge -> {
                    assertThat(edge.deployment()).isEqualTo("stock");
                    assertThat(edge.callsPerSecond()).isBetween(80.0, 120.0);
                });
        assertThat(chains.callersOf(stock.config.id(), chain.micros()))
                .extracting(ChainStatus.Edge::deployment)
                .containsExactly("orders");

        chain.autoscaler.withdraw(stock.config.id());
        chain.autoscaler.decide(chain.micros() + 2_000_000);
        assertThat(chains.calleesOf(orders.config.id(), chain.micros())).isEmpty();
    }

    @Test
    void aCallerOfAThousandPassesItsQueueOnlyToThoseThatItStillCalls() {
        Service gateway = chain.add("gateway", 0.1, "max-ongoing-requests = 5").calls(chain.add("busy", 0.01, ""));
        Chains chains = chain.play(gateway, 20, 5).autoscaler.chains();
        for (int i = 0; i < 1_000; i++) {
            DeploymentId tenant = new DeploymentId("tenant-" + i);
            chain.autoscaler.deploy(tenant, gateway.config.autoscaling(), 5, chain.micros());
            chains.take(new EdgeUse(gateway.config.id(), tenant, 1, 1, 1_000, 0), chain.micros());
        }
        chain.play(gateway, 20, 20).play(gateway, 200, 3);

        List<String> changed = new ArrayList<>();
        chains.update(chain.micros() + 1_000_000, id -> changed.add(id.name()));

        assertThat(changed).contains("busy").isSubsetOf("busy", "gateway");
        assertThat(chains.calleesOf(gateway.config.id(), chain.micros())).hasSize(20);
    }
}
