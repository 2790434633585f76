package io.swell.simulator.replay;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.DurationText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Looks for settings that are cheaper with no more late requests, or have fewer late requests at no higher cost.
 *
 * <p>It plays single changes, then pairs of the most promising with the others, on few draws. The best are played again on
 * other draws, and only those figures are reported: the best of many on the same draws is partly just the luckiest.
 */
public final class Advisor {

    private static final int PAIRED = 3;
    private static final int FINALISTS = 6;
    private static final int MOST_SUGGESTIONS = 3;

    /** Beyond the seeds of the final draws. */
    private static final int SEARCH_SEED = 100;

    /** Costs within 2 % count as equal: two real runs differ as much. */
    private static final double EQUAL_COST = 0.02;

    private static final double EQUAL_LATE = 0.001;

    /** A gain must be larger than the usual error of a replay. */
    private static final double CHEAPER = 0.05;

    /** Of the late requests, a fifth and half a point must go. */
    private static final double FEWER_LATE = 0.2;

    private static final double FEWER_LATE_POINTS = 0.005;

    private record Played(SettingChanges changes, Estimate estimate) {

        double cost() {
            return estimate.replicaSeconds();
        }

        double late() {
            return estimate.late();
        }

        boolean isNoWorseThan(Played other) {
            return cost() <= other.cost() * (1 + EQUAL_COST) && late() <= other.late() + EQUAL_LATE;
        }

        boolean hasFewerLateThan(Played other) {
            return other.late() - late() >= Math.max(FEWER_LATE_POINTS, FEWER_LATE * other.late());
        }

        double highestCost() {
            return estimate.replicaSecondsRange().high();
        }

        /** A setting that is cheap in most draws and much dearer in some is no gain. */
        boolean beats(Played other) {
            return isNoWorseThan(other)
                    && highestCost() <= other.highestCost() * (1 + CHEAPER)
                    && (cost() <= other.cost() * (1 - CHEAPER) || hasFewerLateThan(other));
        }
    }

    private static final SettingChanges NO_CHANGE = new SettingChanges(Map.of());

    private final Replayer replayer;
    private final AutoscalingConfig config;

    public Advisor(Replayer replayer) {
        this.replayer = replayer;
        this.config = replayer.present().autoscaling();
    }

    /**
     * Runs the search.
     *
     * @throws io.swell.shared.input.BadInput if no request came, or too many
     */
    public Advice advise() {
        Played today = confirm(List.of(NO_CHANGE)).getFirst();
        Comparison present = replayer.comparison(today.estimate(), today.estimate(), replayer.lateAfter(), "");
        if (!present.trust().allowsAdvice()) {
            return new Advice(present, List.of(), List.of());
        }
        Played base = screen(List.of(NO_CHANGE)).getFirst();
        List<Played> tried = new ArrayList<>(screen(singleChanges()));
        tried.addAll(screen(pairs(tried, base)));
        List<Played> best = best(tried, base, today, Played::beats);
        if (best.isEmpty() && today.late() > config.slo().violations()) {
            best = best(
                    tried, base, today, Played::hasFewerLateThan); // the promise is broken, and keeping it costs more
        }
        DeploymentId deployment = replayer.present().id();
        return new Advice(
                present,
                best.stream()
                        .map(each -> new Advice.Suggestion(
                                each.changes().values(),
                                each.changes().hocon(deployment),
                                each.estimate(),
                                replayer.freed(today.estimate(), each.estimate())))
                        .toList(),
                tried.stream()
                        .map(each -> new Advice.Point(each.changes().values(), each.cost(), each.late()))
                        .toList());
    }

    /** Those that are better than the present settings both in the search, as {@code base}, and on the final draws. */
    private List<Played> best(List<Played> tried, Played base, Played today, BiPredicate<Played, Played> isBetter) {
        List<SettingChanges> finalists = tried.stream()
                .filter(each -> isBetter.test(each, base))
                .sorted(byGain(base))
                .limit(FINALISTS)
                .map(Played::changes)
                .toList();
        List<Played> best = new ArrayList<>();
        for (Played next : confirm(finalists).stream().sorted(byGain(today)).toList()) {
            if (best.size() < MOST_SUGGESTIONS
                    && isBetter.test(next, today)
                    && best.stream().noneMatch(each -> each.isNoWorseThan(next))) {
                best.add(next);
            }
        }
        return best;
    }

    /**
     * Best first, by the sum of the shares of cost and of late requests that remain. Late requests within the promise do not
     * count, and a further change must be worth more than noise.
     */
    private Comparator<Played> byGain(Played base) {
        double allowed = Math.max(EQUAL_LATE, config.slo().violations());
        return Comparator.comparingDouble(each -> each.cost() / Math.max(1, base.cost())
                + Math.max(allowed, each.late()) / Math.max(allowed, base.late())
                + EQUAL_COST * each.changes().values().size());
    }

    private List<SettingChanges> singleChanges() {
        List<Map<String, String>> changes = new ArrayList<>();
        for (double factor : new double[] {0, 0.25}) {
            changes.add(Map.of("upscale-delay", times(config.upscaleDelay(), factor)));
        }
        for (double factor : new double[] {0.1, 0.5, 3}) {
            changes.add(Map.of("downscale-delay", times(config.downscaleDelay(), factor)));
        }
        changes.add(Map.of("look-back-period", times(config.lookBackPeriod(), 0.4)));
        for (double factor : new double[] {0.5, 0.75, 1.25, 1.5, 2}) {
            BigDecimal target =
                    BigDecimal.valueOf(config.targetOngoingRequests() * factor).round(new MathContext(2));
            changes.add(Map.of(
                    "target-ongoing-requests", target.stripTrailingZeros().toPlainString()));
        }
        changes.add(Map.of("max-replicas", String.valueOf(2L * config.maxReplicas())));
        var policies = new TreeSet<>(AutoscalingPolicy.names());
        policies.remove(BacklogConfig.POLICY); // only for workers, and with a time that their owner chooses
        for (String policy : policies) {
            boolean needsPromise = policy.equals(AutoscalingConfig.ADAPTIVE)
                    && config.sloWait().isEmpty();
            changes.add(
                    needsPromise
                            ? Map.of("policy", policy, "slo.wait", DurationText.of(replayer.lateAfter()))
                            : Map.of("policy", policy));
        }
        return changes.stream()
                .map(SettingChanges::new)
                .distinct()
                .filter(this::isValidChange)
                .toList();
    }

    private List<SettingChanges> pairs(List<Played> singles, Played base) {
        return singles.stream()
                .sorted(byGain(base))
                .limit(PAIRED)
                .map(Played::changes)
                .flatMap(first -> singles.stream()
                        .map(Played::changes)
                        .filter(second -> Collections.disjoint(
                                first.values().keySet(), second.values().keySet()))
                        .map(first::and))
                .distinct()
                .filter(this::isValidChange)
                .toList();
    }

    private boolean isValidChange(SettingChanges changes) {
        try {
            return !changes.applyTo(replayer.present()).autoscaling().equals(config);
        } catch (InvalidConfiguration _) {
            return false;
        }
    }

    private static String times(Duration duration, double factor) {
        return DurationText.of(Duration.ofMillis(Math.round(duration.toMillis() * factor)));
    }

    private List<Played> screen(List<SettingChanges> changes) {
        return play(changes, SEARCH_SEED, (replayer.draws() / 5) | 1);
    }

    private List<Played> confirm(List<SettingChanges> changes) {
        return play(changes, 0, replayer.draws());
    }

    private List<Played> play(List<SettingChanges> changes, int firstSeed, int draws) {
        List<DeploymentConfig> configs =
                changes.stream().map(each -> each.applyTo(replayer.present())).toList();
        List<Estimate> estimates = replayer.play(configs, replayer.lateAfter(), firstSeed, draws);
        return IntStream.range(0, changes.size())
                .mapToObj(i -> new Played(changes.get(i), estimates.get(i)))
                .toList();
    }
}
