package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.protocol.payload.CheckedValue;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Swell checks whether local values could be sent, and the program cannot tell. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalValuesTest {

    /** Counts its objects, as a wrapper of native memory must. */
    static final class Texture {
        static final AtomicInteger CREATED = new AtomicInteger();
        final int number = CREATED.incrementAndGet();
    }

    /** Its conversion consumes it. */
    static final class Tape {
        int left = 5;

        String readAll() {
            left = 0;
            return "";
        }
    }

    record Scene(Texture texture, Tape tape) {}

    record Render(Scene scene, ActorRef<Scene> replyTo) {}

    record Compute(IntSupplier formula, ActorRef<Integer> replyTo) {}

    interface Studio {
        Scene render(Scene scene);

        int count(Iterable<String> lines);

        Stream<Integer> append(List<String> names, List<double[]> table);
    }

    private static final class LocalStudio implements Studio {
        @Override
        public Scene render(Scene scene) {
            return scene;
        }

        @Override
        public int count(Iterable<String> lines) {
            List<String> all = new ArrayList<>();
            lines.forEach(all::add);
            return all.size();
        }

        @Override
        public Stream<Integer> append(List<String> names, List<double[]> table) {
            names.add("last");
            return Stream.of(table.size());
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ActorSystem<Void> system =
            NearAndFar.system("swell.deployments { studio {}, scenes {}, formulas {} }");
    private final Swell swell = Swell.node(system)
            .values(types -> types.convert(Tape.class, String.class, Tape::readAll, any -> new Tape()))
            .service("studio", Studio.class, replica -> new LocalStudio())
            .actor("scenes", Render.class, Behaviors.<Render>receiveMessage(render -> {
                render.replyTo().tell(render.scene());
                return Behaviors.same();
            }))
            .actor("formulas", Compute.class, Behaviors.<Compute>receiveMessage(compute -> {
                compute.replyTo().tell(compute.formula().getAsInt());
                return Behaviors.same();
            }))
            .start();
    private final Studio studio = swell.client("studio", Studio.class);

    @AfterAll
    void stop() {
        NearAndFar.terminate(List.of(system));
    }

    @Test
    void messagesRepliesArgumentsAndResultsAreNeitherCopiedNorConverted() {
        Scene scene = new Scene(new Texture(), new Tape());

        assertThat(AskPattern.<Render, Scene>ask(
                        router("scenes", Render.class), to -> new Render(scene, to), PATIENCE, system.scheduler()))
                .succeedsWithin(PATIENCE)
                .isSameAs(scene);
        assertThat(studio.render(scene)).isSameAs(scene);

        assertThat(Texture.CREATED).hasValue(scene.texture().number);
        assertThat(scene.tape().left).isEqualTo(5);
    }

    @Test
    void anArgumentThatCanBeReadOnceIsLeftToTheMethod() {
        Iterator<String> once = Stream.of("a", "b", "c").iterator();

        assertThat(studio.count(() -> once)).isEqualTo(3);
    }

    @Test
    void aStreamsChangedArgumentIsFoundBesideOneThatNoHeapCouldCopy() {
        List<double[]> table = new ArrayList<>(Collections.nCopies(100_000, new double[100_000]));

        assertThat(studio.append(new ArrayList<>(), table)).containsExactly(100_000);

        awaitReason("studio", "Studio.append: names changes during the call");
    }

    @Test
    void anArgumentThatStaysAsItIsIsNotCalledChanged() {
        List<CheckedValue> values = CheckedValue.allIn(
                List.of(new double[4_000], "x".repeat(100_000), Instant.EPOCH, new Tape()),
                "it",
                PayloadFormat.get(system));

        assertThat(values).singleElement().matches(it -> it.problem().isEmpty() && !it.hasChanged());
    }

    @Test
    void aMessageThatCouldNotTravelIsNamedByItsClass() {
        assertThat(AskPattern.<Compute, Integer>ask(
                        router("formulas", Compute.class),
                        to -> new Compute(() -> 4, to),
                        PATIENCE,
                        system.scheduler()))
                .succeedsWithin(PATIENCE)
                .isEqualTo(4);

        awaitReason("formulas", "Compute.formula is a java.util.function.IntSupplier");
    }

    private <M> ActorRef<M> router(String deployment, Class<M> type) {
        return system.systemActorOf(swell.router(deployment, type), deployment, Props.empty());
    }

    private void awaitReason(String deployment, String part) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(swell.status(PATIENCE)
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .filteredOn(it -> it.deployment().name().equals(deployment))
                        .singleElement()
                        .satisfies(it -> assertThat(it.reason()).contains(part)));
    }
}
