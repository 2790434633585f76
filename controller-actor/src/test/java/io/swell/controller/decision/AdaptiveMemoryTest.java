package io.swell.controller.decision;

import static io.swell.controller.decision.Declared.deployment;
import static io.swell.testsupport.Seeds.between;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.testsupport.Seeds;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The next controller continues from the state that the policy {@code adaptive} has learned. */
class AdaptiveMemoryTest {

    private static final int YOUNG = 60;

    /** The load of a deployment, whichever controller observes it. */
    private static final class SimulatedLoad {

        private final SplittableRandom random;
        private long nowMicros;
        private long integralMicros;
        private long arrivals;
        private long ends;
        private long late;
        private int ongoing;
        private int queued;
        private int starting;

        SimulatedLoad(long seed) {
            random = new SplittableRandom(seed);
        }

        void advance() {
            long micros = 500_000 + random.nextLong(2_500_000);
            nowMicros += micros;
            integralMicros += ongoing * micros;
            int before = ongoing;
            ongoing = random.nextInt(6) == 0 ? random.nextInt(random.nextInt(8) == 0 ? 300 : 60) : ongoing;
            long came = random.nextLong(1 + ongoing);
            arrivals += came + Math.max(0, ongoing - before);
            ends += came + Math.max(0, before - ongoing);
            late += random.nextInt(20) == 0 ? came : 0;
            queued = random.nextInt(4) == 0 ? ongoing / 3 : 0;
            starting = random.nextInt(8) == 0 ? 1 : 0;
        }

        void advanceWithoutLoad() {
            nowMicros += 1_000_000;
            integralMicros += ongoing * 1_000_000L;
            ends += ongoing;
            ongoing = 0;
            queued = 0;
            starting = 0;
        }
    }

    /** One controller's view of the load. Its counters differ from those of another controller by a constant. */
    private static final class Observer implements RequestCounts {

        private final SimulatedLoad simulated;
        private final long offset;
        private final DeploymentScaler state;

        Observer(SimulatedLoad simulated, long offset, Declared declared, int slots) {
            this.simulated = simulated;
            this.offset = offset;
            this.state = Timeline.scaler(
                    declared.slo(0.5, 0.01).policy("adaptive").config(),
                    slots,
                    AutoscalingPolicy.named("adaptive"),
                    500_000,
                    20);
        }

        Observer observe() {
            state.decide(Observations.counted(
                    simulated.nowMicros,
                    simulated.queued,
                    simulated.ongoing,
                    simulated.integralMicros + offset * 1_000_000,
                    Math.max(1, state.target() - simulated.starting),
                    Coverage.complete(3),
                    this));
            return this;
        }

        Optional<byte[]> learned() {
            return state.policy().state(simulated.nowMicros);
        }

        boolean restores(byte[] learned) {
            return state.restore(learned, simulated.nowMicros);
        }

        String followed() {
            return state.policy().followed();
        }

        @Override
        public long arrivals() {
            return simulated.arrivals + offset;
        }

        @Override
        public long ends() {
            return simulated.ends + offset;
        }

        @Override
        public long lateWaits() {
            return simulated.late + offset;
        }
    }

    private static Declared declared() {
        return deployment().bounds(1, 100);
    }

    private static Observer observer(SimulatedLoad simulated, long offset) {
        return new Observer(simulated, offset, declared(), Declared.SLOTS);
    }

    /** The counters of the next controller may be lower or higher than those of the old one. */
    @Test
    void theNextControllerKnowsTheStartTimeAndTheLateRequests() {
        Seeds.check(100, random -> {
            long seed = random.nextLong();
            int failsOverAfter = between(random, YOUNG, 1_500);
            int offset = between(random, -1_000_000, 1_000_000);
            SimulatedLoad simulated = new SimulatedLoad(seed);
            Observer stays = observer(simulated, 0);
            for (int i = 0; i < failsOverAfter; i++) {
                simulated.advance();
                stays.observe();
            }
            Optional<byte[]> learned = stays.learned();
            while (learned.isEmpty()) {
                simulated.advance();
                learned = stays.observe().learned();
            }
            Observer successor = observer(simulated, offset);
            assertThat(successor.restores(learned.orElseThrow())).isTrue();
            successor.state.adopt(stays.state.target());
            successor.observe();

            assertThat(successor.state.target()).isEqualTo(stays.state.target());
            assertThat(background(successor)).isEqualTo(background(stays));
        });
    }

    private static String background(Observer observer) {
        return observer.followed().split("; ", 3)[2];
    }

    @Test
    void continuesFromTheTargetInsteadOfTheSavedSize() {
        SimulatedLoad simulated = new SimulatedLoad(1);
        byte[] learned = learned(simulated);
        Observer successor = observer(simulated, 0);
        successor.restores(learned);
        successor.state.adopt(77);

        successor.observe();
        assertThat(successor.state.target()).isEqualTo(77);
        for (int second = 0; second < 600; second++) {
            simulated.advanceWithoutLoad();
            successor.observe();
        }
        assertThat(successor.state.target())
                .as("after ten minutes without load")
                .isLessThan(77);
    }

    @Test
    void anAppliedConfigurationKeepsWhatWasLearned() {
        SimulatedLoad simulated = new SimulatedLoad(2);
        Observer observer = observer(simulated, 0);
        learn(simulated, observer);
        String late = background(observer).replaceAll(".*; | \\(goal.*", "");

        observer.state.reconfigure(
                declared().bounds(2, 90).slo(0.4, 0.02).policy("adaptive").config(),
                Declared.SLOTS,
                simulated.nowMicros);
        simulated.advanceWithoutLoad();

        assertThat(late).doesNotStartWith("0.00");
        assertThat(observer.observe().followed()).endsWith(late + " (goal 2 %)");
    }

    @Test
    void stateIsKeptIfTheNextControllerHasOtherSettings() {
        SimulatedLoad simulated = new SimulatedLoad(2);
        byte[] learned = learned(simulated);
        Declared changed = declared().bounds(2, 99).lookBack(60).delays(5, 5);

        assertThat(new Observer(simulated, 0, changed, Declared.SLOTS + 1).restores(learned))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "cut", "damaged", "of another version"})
    void unreadableStateIsNotUsed(String how) {
        SimulatedLoad simulated = new SimulatedLoad(3);
        UnaryOperator<byte[]> spoil = switch (how) {
            case "nothing" -> bytes -> new byte[0];
            case "cut" -> bytes -> Arrays.copyOf(bytes, bytes.length - 1);
            case "damaged" -> bytes -> changed(bytes, bytes.length / 2);
            default -> bytes -> changed(bytes, 3);
        };

        requireStartWithoutState(simulated, observer(simulated, 0), spoil.apply(learned(simulated)));
    }

    private static byte[] changed(byte[] bytes, int where) {
        bytes[where]++;
        return bytes;
    }

    /** A policy without learned state removes no replicas for a minute. */
    private static void requireStartWithoutState(SimulatedLoad simulated, Observer successor, byte[] learned) {
        assertThat(successor.restores(learned)).isFalse();
        successor.state.adopt(40);
        simulated.advanceWithoutLoad();
        successor.observe();
        for (int second = 1; second < 60; second++) {
            simulated.advanceWithoutLoad();
            assertThat(successor.observe().state.target()).isEqualTo(40);
        }
    }

    @Test
    void thereIsNoStateToSaveBeforeAnythingWasLearned() {
        Observer observer = observer(new SimulatedLoad(4), 0);
        assertThat(observer.learned()).isEmpty();

        assertThat(observer.observe().learned())
                .as("the first observation only has the start of each counter")
                .isEmpty();
    }

    @Test
    void anIdlePolicyHasNewStateOnlyAfterNewRequests() {
        SimulatedLoad simulated = new SimulatedLoad(5);
        Observer observer = observer(simulated, 0);
        learn(simulated, observer);
        assertThat(observer.learned()).isPresent();
        assertThat(observer.learned()).as("nothing learned since").isEmpty();
        for (int second = 0; second < 4_000 && observer.state.dueMicros() != Long.MAX_VALUE; second++) {
            simulated.advanceWithoutLoad();
            observer.observe();
        }
        assertThat(observer.learned()).as("the state with nothing left to do").isPresent();

        for (int look = 0; look < 5; look++) {
            simulated.nowMicros += 600_000_000;
            assertThat(observer.observe().learned())
                    .as("evaluated without new requests")
                    .isEmpty();
        }
        simulated.arrivals++;
        assertThat(observer.observe().learned()).as("a request came and ended").isPresent();
        simulated.arrivals++;
        simulated.nowMicros += 100_000;
        assertThat(observer.observe().learned()).as("too soon after").isEmpty();
        simulated.nowMicros += 1_000_000;
        assertThat(observer.observe().learned()).as("another request").isPresent();
    }

    /** Restored state is saved already, and need not be saved again before something new is learned. */
    @Test
    void restoredStateIsNotSavedAgain() {
        SimulatedLoad simulated = new SimulatedLoad(6);
        Observer successor = observer(simulated, 0);
        successor.restores(learned(simulated));

        assertThat(successor.observe().learned()).isEmpty();
    }

    private static byte[] learned(SimulatedLoad simulated) {
        Observer observer = observer(simulated, 0);
        learn(simulated, observer);
        return observer.learned().orElseThrow();
    }

    private static void learn(SimulatedLoad simulated, Observer observer) {
        for (int look = 0; look < 400; look++) {
            simulated.advance();
            observer.observe();
        }
    }
}
