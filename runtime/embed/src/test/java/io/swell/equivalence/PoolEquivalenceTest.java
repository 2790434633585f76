package io.swell.equivalence;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import akka.actor.Props;
import io.swell.NearAndFar;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.testsupport.ManualPage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays each feature of Akka's manual in Akka's pool, in Swell's local pool, and behind Swell's router on one node, there after a warm-up, and on two. The traces must be equal, unless the feature
 * names a row of the manual's table of differences. A feature is a static method of a chapter that returns a {@link Feature}.
 */
class PoolEquivalenceTest {

    private static final List<Class<?>> CHAPTERS = List.of(
            TypedActors.class,
            TypedFailures.class,
            ClassicActors.class,
            ClassicFailures.class,
            RoutingFeatures.class,
            MailboxFeatures.class,
            DispatcherFeatures.class,
            LoggingFeatures.class,
            SerializationFeatures.class,
            PersistenceFeatures.class);

    private static final List<Place> BEHIND_ROUTER = List.of(Place.ONE_NODE, Place.WARM, Place.TWO_NODES);

    private static final int PLAYS_AT_ONCE = 50;

    /** Each broken play waits out its patience, and a broken cluster breaks all of them. */
    private static final long SECONDS_FOR_ALL = 2 * Trace.PATIENCE.toSeconds();

    private record Case(String name, Feature feature, Map<Place, Trace> traces) {

        Trace trace(Place place) {
            return Objects.requireNonNull(traces.get(place));
        }

        Stream<Trace> behindRouter() {
            return BEHIND_ROUTER.stream().map(this::trace);
        }
    }

    private final AtomicInteger warmed = new AtomicInteger();
    private @Nullable AutoCloseable running;

    @TestFactory
    Stream<DynamicTest> anActorDoesBehindSwellWhatItDoesInAPool(@TempDir Path snapshots) throws Exception {
        Pattern chosen = Pattern.compile(System.getProperty("features", ""));
        List<Case> cases =
                cases().stream().filter(it -> chosen.matcher(it.name()).find()).toList();
        NearAndFar nodes = new NearAndFar(settings(cases, snapshots), node -> node, node -> register(cases, node));
        running = nodes;
        List<Callable<Object>> plays = Stream.of(Place.values())
                .flatMap(place -> cases.stream().map(it -> Executors.callable(() -> play(it, place, nodes))))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(PLAYS_AT_ONCE);
        try (Bystander bystander = new Bystander(cases.stream().flatMap(it -> it.traces().values().stream()))) {
            nodes.both().forEach(node -> bystander.listenTo(node.system().classicSystem()));
            threads.invokeAll(plays, SECONDS_FOR_ALL, TimeUnit.SECONDS);
        } finally {
            threads.shutdownNow();
        }
        assertThat(warmed).as("features whose actors were warm").hasValueGreaterThanOrEqualTo(cases.size() / 3);
        // The traces are read after the last play, so that a line too many has had time to show.
        return cases.stream().map(PoolEquivalenceTest::verdictOn);
    }

    @AfterEach
    void stop() throws Exception {
        if (running != null) {
            running.close();
        }
    }

    @Test
    void theManualHasARowForEachDifference() throws Exception {
        assertThat(cases().stream().flatMap(it -> it.feature().differences().stream()))
                .contains(Difference.values());
        assertThat(rows("routers.md", "| | in a pool | across nodes |"))
                .containsAll(Stream.of(Difference.values()).map(it -> it.title).toList());
        assertThat(cases().stream().flatMap(it -> it.feature().localDifferences().stream()))
                .contains(PoolDifference.values());
        assertThat(rows("actors.md", "| | in Akka's pool | in Swell's pool |"))
                .containsAll(
                        Stream.of(PoolDifference.values()).map(it -> it.title).toList())
                .hasSizeLessThanOrEqualTo(6);
    }

    @TestFactory
    Stream<DynamicTest> aProgramHasTheSameResultWithRouterSwell() {
        OrdinaryPrograms programs = new OrdinaryPrograms();
        running = programs;
        return programs.all();
    }

    private static List<String> rows(String page, String header) throws IOException {
        return new ManualPage(page)
                .text()
                .lines()
                .dropWhile(line -> !line.equals(header))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.substring(1, line.indexOf('|', 1)).strip())
                .toList();
    }

    private static List<Case> cases() throws ReflectiveOperationException {
        List<Case> cases = new ArrayList<>();
        for (Class<?> chapter : CHAPTERS) {
            List<Method> features = Stream.of(chapter.getDeclaredMethods())
                    .filter(it -> it.getReturnType() == Feature.class && !Modifier.isPrivate(it.getModifiers()))
                    .sorted(Comparator.comparing(Method::getName))
                    .toList();
            for (Method method : features) {
                Map<Place, Trace> traces = new EnumMap<>(Place.class);
                for (Place place : Place.values()) {
                    String suffix = place.name().toLowerCase(Locale.ROOT).replace('_', '-');
                    traces.put(place, new Trace("feature-" + cases.size() + "-" + suffix));
                }
                String name = chapter.getSimpleName() + "." + method.getName();
                cases.add(new Case(name, (Feature) method.invoke(null), traces));
            }
        }
        return cases;
    }

    private static String settings(List<Case> cases, Path snapshots) {
        return MailboxFeatures.SETTINGS
                + DispatcherFeatures.SETTINGS
                + SerializationFeatures.SETTINGS
                + PersistenceFeatures.settings(snapshots)
                + cases.stream()
                        .flatMap(it -> Stream.concat(it.behindRouter(), Stream.of(it.trace(Place.LOCAL_POOL)))
                                .map(trace -> "swell.deployments.%s.replicas = %d\n"
                                        .formatted(trace.id(), it.feature().actors())))
                        .collect(joining());
    }

    private static NodeBuilder register(List<Case> cases, NodeBuilder node) {
        cases.forEach(it -> BEHIND_ROUTER.forEach(place -> it.feature().register(node, it.trace(place), place)));
        return node;
    }

    private void play(Case played, Place place, NearAndFar nodes) {
        Feature feature = played.feature();
        Trace trace = played.trace(place);
        Swell home = place == Place.TWO_NODES ? nodes.far : nodes.near;
        try {
            Props router = switch (place) {
                case POOL -> feature.pool(trace);
                case LOCAL_POOL -> feature.localPool(trace);
                case ONE_NODE, WARM, TWO_NODES -> feature.router(home, trace);
            };
            Caller caller = new Caller(home.system().classicSystem(), router, feature.isTyped(), trace);
            if (place == Place.WARM && feature.warmUp(caller)) {
                warmed.incrementAndGet();
            }
            feature.script().play(caller);
            int expected = feature.expectedTrace(place).size();
            trace.await("the other lines", lines -> lines.size() >= expected);
        } catch (Exception e) {
            trace.note("failure", e);
        } finally {
            trace.release();
        }
    }

    private static DynamicTest verdictOn(Case played) {
        Feature feature = played.feature();
        List<Executable> checks = new ArrayList<>();
        List<String> inPool = played.trace(Place.POOL).lines();
        checks.add(() -> assertThat(inPool).as("%s in a pool", played.name()).isNotEmpty());
        for (Place place : Place.values()) {
            List<String> found = played.trace(place).lines();
            List<String> expected = feature.expectedTrace(place, found);
            checks.add(() -> assertEquals(
                    expected,
                    found,
                    played.name() + " as " + played.trace(place).id()));
        }
        checks.add(() -> assertEquals(
                !feature.differences().isEmpty(),
                !feature.expectedTrace(Place.TWO_NODES).equals(feature.expectedTrace(Place.POOL)),
                "whether it differs"));
        return dynamicTest(played.name(), () -> assertAll(checks));
    }
}
