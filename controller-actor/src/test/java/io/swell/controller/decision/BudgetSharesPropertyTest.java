package io.swell.controller.decision;

import static io.swell.testsupport.Seeds.between;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.decision.BudgetShares.Claim;
import io.swell.controller.decision.BudgetShares.Shares;
import io.swell.testsupport.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BudgetSharesPropertyTest {

    private static final double ROUNDING = 1e-6;

    @Test
    void noTotalIsExceeded() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = claims(random);
            double first = between(random, 10, 50_000) / 100.0;
            double second = between(random, 10, 50_000) / 100.0;
            double[] totals = {first, second};
            int[] replicas = BudgetShares.of(claims, totals).replicas();

            for (int total = 0; total < totals.length; total++) {
                assertThat(used(claims, replicas, total)).isLessThanOrEqualTo(totals[total] * (1 + ROUNDING));
            }
        });
    }

    @Test
    void noReplicaThatFitsIsWithheld() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = claims(random);
            double first = between(random, 10, 50_000) / 100.0;
            double second = between(random, 10, 50_000) / 100.0;
            double[] totals = {first, second};
            Shares shares = BudgetShares.of(claims, totals);

            for (int i = 0; i < claims.size(); i++) {
                Claim claim = claims.get(i);
                int wanted = shares.minimumsFit() ? claim.wanted() : claim.needed();
                assertThat(shares.replicas()[i]).isBetween(shares.minimumsFit() ? claim.needed() : 0, wanted);
                if (shares.replicas()[i] < wanted) {
                    assertThat(oneMoreFits(claims, shares.replicas(), i, totals))
                            .as("%s has %d", claim, shares.replicas()[i])
                            .isFalse();
                }
            }
        });
    }

    @Test
    void aTotalOfReplicasIsSharedOutCompletely() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = plainClaims(random);
            int total = between(random, 1, 300);
            Shares shares = BudgetShares.of(claims, new double[] {total});
            int needed = claims.stream().mapToInt(Claim::needed).sum();
            int wanted = claims.stream().mapToInt(Claim::wanted).sum();

            assertThat(shares.minimumsFit()).isEqualTo(needed <= total);
            assertThat(sum(shares.replicas())).isEqualTo(Math.min(total, needed > total ? needed : wanted));
        });
    }

    @Test
    void equalClaimsDifferByAtMostOneReplica() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = equalClaims(random);
            int total = between(random, 1, 300);
            int[] replicas = BudgetShares.of(claims, new double[] {total}).replicas();

            int most = 0;
            for (int share : replicas) {
                most = Math.max(most, share);
            }
            for (int i = 0; i < replicas.length; i++) {
                if (replicas[i] < claims.get(i).wanted()) {
                    assertThat(replicas[i]).isGreaterThanOrEqualTo(most - 1);
                }
            }
        });
    }

    @Test
    void aLowerPriorityHasNothingBeyondItsMinimumWhileAHigherOneWantsMore() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = plainClaims(random);
            int total = between(random, 1, 300);
            Shares shares = BudgetShares.of(claims, new double[] {total});
            if (!shares.minimumsFit()) {
                return;
            }
            for (int high = 0; high < claims.size(); high++) {
                if (shares.replicas()[high] == claims.get(high).wanted()) {
                    continue;
                }
                for (int low = 0; low < claims.size(); low++) {
                    if (claims.get(low).priority() < claims.get(high).priority()) {
                        assertThat(shares.replicas()[low])
                                .isEqualTo(claims.get(low).needed());
                    }
                }
            }
        });
    }

    @Test
    void aLargerTotalReducesNoShare() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = equalClaims(random);
            int total = between(random, 1, 300);
            int[] before = BudgetShares.of(claims, new double[] {total}).replicas();
            int[] after = BudgetShares.of(claims, new double[] {total + 1}).replicas();

            for (int i = 0; i < before.length; i++) {
                assertThat(after[i]).isGreaterThanOrEqualTo(before[i]);
            }
        });
    }

    @Test
    void theSameClaimsGetTheSameShares() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = claims(random);
            double[] totals = {20, 30};

            assertThat(BudgetShares.of(claims, totals).replicas())
                    .isEqualTo(BudgetShares.of(new ArrayList<>(claims), totals).replicas());
        });
    }

    @Test
    void theOrderDoesNotMatterIfAllClaimsFit() {
        Seeds.check(1_000, random -> {
            List<Claim> claims = plainClaims(random);
            List<Claim> reversed = new ArrayList<>(claims);
            Collections.reverse(reversed);
            double[] total = {
                Math.max(1, claims.stream().mapToInt(Claim::wanted).sum())
            };

            assertThat(sum(BudgetShares.of(claims, total).replicas()))
                    .isEqualTo(sum(BudgetShares.of(reversed, total).replicas()));
        });
    }

    /** Claims on two totals, or on one of them. */
    private static List<Claim> claims(SplittableRandom random) {
        return some(random, () -> {
            double[] costs = {between(random, 1, 80) / 10.0, between(random, 1, 80) / 10.0};
            if (random.nextInt(3) > 0) {
                costs[random.nextInt(2)] = 0;
            }
            return claim(random, costs);
        });
    }

    private static List<Claim> plainClaims(SplittableRandom random) {
        return some(random, () -> claim(random, new double[] {1}));
    }

    private static List<Claim> equalClaims(SplittableRandom random) {
        return some(random, () -> new Claim(between(random, 0, 60), 0, 1, 0, new double[] {1}));
    }

    private static Claim claim(SplittableRandom random, double[] costs) {
        double weight = between(random, 10, 1_000) / 100.0;
        return new Claim(between(random, 0, 60), between(random, 0, 12), weight, random.nextInt(3), costs);
    }

    private static List<Claim> some(SplittableRandom random, Supplier<Claim> claim) {
        return Stream.generate(claim).limit(random.nextInt(13)).toList();
    }

    private static boolean oneMoreFits(List<Claim> claims, int[] replicas, int claim, double[] totals) {
        for (int total = 0; total < totals.length; total++) {
            double cost = claims.get(claim).costs()[total];
            if (cost > 0 && used(claims, replicas, total) + cost > totals[total] * (1 - ROUNDING)) {
                return false;
            }
        }
        return true;
    }

    private static double used(List<Claim> claims, int[] replicas, int total) {
        double sum = 0;
        for (int i = 0; i < replicas.length; i++) {
            sum += replicas[i] * claims.get(i).costs()[total];
        }
        return sum;
    }

    private static int sum(int[] replicas) {
        int sum = 0;
        for (int share : replicas) {
            sum += share;
        }
        return sum;
    }
}
