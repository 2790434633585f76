package io.swell.controller.deploy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.NodePlanner;
import io.swell.controller.nodes.machines.PoolOrders;
import io.swell.controller.saved.Durability;
import io.swell.controller.saved.SavedPool;
import io.swell.controller.saved.SavedTexts;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.ChangePool;
import io.swell.shared.protocol.ControllerCommand.OrderNodes;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.PoolAnswer;
import io.swell.shared.protocol.PoolAnswer.Result;
import io.swell.shared.text.LogText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Passes changed settings of pools, rolls and drains on to the planner, and saves them before the operator gets an answer. It also
 * saves how far they have come, so that the next controller continues there.
 */
public final class PoolChanges {

    /** The pool is saved, or that has failed. */
    public record PoolKept(String pool, ActorRef<PoolAnswer> replyTo, PoolAnswer answer, Durability durability)
            implements ControllerCommand.Local {}

    private static final PoolAnswer NOT_KEPT = PoolAnswer.of(
            Result.NOT_YET,
            "it is carried out, but too few nodes with the role controller answer to save it; see whether they run, and repeat it");

    private final ActorContext<ControllerCommand> context;
    private final NodePlanner planner;
    private final AppliedPools pools;
    private final SavedTexts saved;
    private final LongSupplier wallMillis;
    private final Map<String, PoolOrders> savedOrders = new HashMap<>();
    private final Set<String> unconfirmed = new HashSet<>();

    /** Continues from what earlier controllers saved. */
    public PoolChanges(
            ActorContext<ControllerCommand> context, ControllerState state, SavedTexts saved, LongSupplier wallMillis) {
        this.context = context;
        this.planner = state.nodes().planner();
        this.pools = state.pools();
        this.saved = saved;
        this.wallMillis = wallMillis;
        for (SavedPool earlier : saved.pools()) {
            String pool = earlier.orders().pool();
            if (pools.has(pool)) {
                earlier.settings().ifPresent(settings -> restore(pool, settings, earlier.revision()));
                savedOrders.put(pool, earlier.orders());
            }
        }
        planner.restoreOrders(List.copyOf(savedOrders.values()));
    }

    private void restore(String pool, String settings, long revision) {
        try {
            pools.apply(pool, settings, revision);
        } catch (InvalidConfiguration e) {
            context.getLog()
                    .warn(
                            "Cannot read the applied settings of a pool; using this node's file. Apply the pool again. pool={} why={}",
                            pool,
                            LogText.quoted(String.valueOf(e.getMessage())));
        }
        planner.reconfigure(pools.config(pool));
        if (!pools.overFile(pool).isEmpty()) {
            context.getLog()
                    .warn(
                            "Applied settings of a pool take precedence over those in this node's file; apply the file to use it. pool={} differences={}",
                            pool,
                            pools.overFile(pool));
        }
    }

    public void take(ChangePool change) {
        String pool = change.pool();
        PoolAnswer answer = pools.judge(pool, change.settings(), change.revision(), !unconfirmed.contains(pool));
        if (change.dryRun() || answer.result() != Result.DONE) {
            change.replyTo().tell(answer);
            return;
        }
        pools.apply(pool, change.settings(), answer.revision() + 1);
        planner.reconfigure(pools.config(pool));
        context.getLog()
                .info(
                        "An operator has changed a pool. pool={} revision={} differences={}",
                        pool,
                        pools.revision(pool),
                        answer.differences());
        saveAndAnswer(pool, change.replyTo(), answer.at(pools.revision(pool)));
    }

    public void take(OrderNodes order) {
        String name = order.name();
        if (order.action().isOfPool() && !pools.has(name)) {
            order.replyTo().tell(pools.noPool(name));
            return;
        }
        Optional<NodesStatus> status = planner.status();
        if (planner.hasPools() && status.isEmpty()) {
            order.replyTo().tell(PoolAnswer.of(Result.NOT_YET, Deployer.HAS_JUST_BEGUN));
            return;
        }
        List<PoolOrders> before = planner.orders();
        Optional<String> refusal = switch (order.action()) {
            case ROLL -> planner.roll(name);
            case CANCEL_ROLL -> planner.cancelRoll(name);
            case DRAIN -> planner.drain(name);
            case CANCEL_DRAIN -> planner.cancelDrain(name);
        };
        if (refusal.isPresent()) {
            order.replyTo().tell(PoolAnswer.of(Result.REFUSED, refusal.get()));
            return;
        }
        context.getLog()
                .info(
                        "An operator has started or cancelled a roll or drain. order={} name={}",
                        order.action(),
                        LogText.quoted(name));
        PoolAnswer done = PoolAnswer.of(Result.DONE, "");
        // A repeated order changes nothing, but must be saved if the first one was not.
        planner.orders().stream()
                .filter(orders -> !before.contains(orders))
                .map(PoolOrders::pool)
                .findFirst()
                .or(() -> unconfirmed.stream().findFirst())
                .ifPresentOrElse(
                        pool -> saveAndAnswer(pool, order.replyTo(), done),
                        () -> order.replyTo().tell(done));
    }

    private void saveAndAnswer(String pool, ActorRef<PoolAnswer> replyTo, PoolAnswer answer) {
        PoolOrders orders = planner.orders().stream()
                .filter(each -> each.pool().equals(pool))
                .findFirst()
                .orElseThrow();
        savedOrders.put(pool, orders);
        unconfirmed.add(pool);
        context.pipeToSelf(
                saved.saveCommand(entry(orders), wallMillis.getAsLong()),
                (durability, never) -> new PoolKept(pool, replyTo, answer, durability));
    }

    /** Answers the operator. */
    public void kept(PoolKept kept) {
        Durability durability = kept.durability();
        if (durability.isComplete()) {
            unconfirmed.remove(kept.pool());
        }
        kept.replyTo().tell(durability.byMajority() ? kept.answer().withWarning(durability.warning()) : NOT_KEPT);
    }

    /** Saves the progress of rolls and drains; to be called after each plan. */
    public void saveProgress() {
        for (PoolOrders orders : planner.orders()) {
            if (!orders.equals(savedOrders.put(orders.pool(), orders))) {
                saved.save(entry(orders));
            }
        }
    }

    private SavedPool entry(PoolOrders orders) {
        return new SavedPool(saved.term(), pools.revision(orders.pool()), pools.text(orders.pool()), orders);
    }
}
