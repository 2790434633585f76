package io.swell.handle.size;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import io.swell.handle.actor.HandleBench;
import io.swell.handle.queue.WaitingMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import scala.jdk.javaapi.CollectionConverters;

class RequestSizeTest {

    private static final int MEGA = 1_000_000;

    private record Upload(String name, Object content) {}

    private record Cell(byte[] value, Object next) {}

    private record Fork(Object left, Object right) {}

    private static Object chain(int cells, Object end) {
        Object head = end;
        for (int i = 0; i < cells; i++) {
            head = new Cell(new byte[52], head);
        }
        return head;
    }

    private static Object tree(int levels) {
        return levels == 0 ? new byte[200] : new Fork(tree(levels - 1), tree(levels - 1));
    }

    private static scala.collection.Iterator<String> rows() {
        return CollectionConverters.asScala(
                Stream.generate(() -> "r".repeat(950)).limit(1_000).iterator());
    }

    static Stream<Upload> ofOneMegabyte() {
        return Stream.of(
                new Upload("bytes", new byte[MEGA]),
                new Upload("floats", new float[MEGA / 4]),
                new Upload("matrix", new double[500][250]),
                new Upload("text", "x".repeat(MEGA)),
                new Upload("wide text", "語".repeat(MEGA / 2)),
                new Upload("buffer", ByteBuffer.allocate(MEGA)),
                new Upload("ByteString", ByteString.fromArray(new byte[MEGA])),
                new Upload("linked list", chain(10_000, "")),
                new Upload("tree", tree(12)),
                new Upload("Scala List", rows().toList()),
                new Upload(
                        "Scala Vector",
                        CollectionConverters.asScala(Stream.generate(() -> new byte[80])
                                        .limit(10_000)
                                        .iterator())
                                .toVector()),
                new Upload("nested", Map.of("file", Optional.of(List.of(new byte[MEGA])))),
                new Upload(
                        "many records",
                        IntStream.range(0, 1_000)
                                .mapToObj(i -> new Upload("", new byte[950]))
                                .toList()));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("ofOneMegabyte")
    void findsTheContentOfARequest(Upload request) {
        assertThat(bytes(request)).as(request.name()).isBetween(MEGA * 9L / 10, MEGA * 12L / 10);
    }

    @Test
    void aDeepValueThatOtherRequestsShareCountsOnce() {
        Object history = chain(10_000, "");
        Set<Object> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        RequestSize.of(new Upload("first", history), any -> false)
                .largeParts()
                .forEach(part -> counted.add(part.object()));

        assertThat(RequestSize.of(new Upload("same", history), counted::contains)
                        .bytes())
                .isLessThan(200);
        assertThat(RequestSize.of(new Upload("longer", chain(100, history)), counted::contains)
                        .bytes())
                .isBetween(10_000L, 11_000L);
    }

    @Test
    void theWalkOfAHugeValueEndsEarlyAndErrsOnTheSafeSide() {
        int[] visited = {0};

        long bytes = RequestSize.of(chain(400_000, ""), any -> ++visited[0] < 0).bytes();

        assertThat(visited[0]).isEqualTo(DeepSize.MOST_OBJECTS);
        assertThat(bytes).isBetween(40L * MEGA, 60L * MEGA);
    }

    @Test
    void findsTheActorsOfThisJvm() {
        try (HandleBench bench = new HandleBench()) {
            assertThat(RequestSize.hasLocalActor(new Upload("ask", Optional.of(bench.caller.getRef()))))
                    .isTrue();
            assertThat(RequestSize.hasLocalActor(new Upload("tell", List.of("text"))))
                    .isFalse();
        }
    }

    @Test
    void endsAtCyclesAndActors() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        try (HandleBench bench = new HandleBench()) {
            cycle.add(bench.caller.getRef());
            cycle.add(bench.kit.system());
            assertThat(bytes(cycle)).isLessThan(200);
        }
    }

    private static long bytes(Object request) {
        WaitingMemory.Size size = RequestSize.of(request, any -> false);
        return size.bytes()
                + size.largeParts().stream()
                        .mapToLong(WaitingMemory.Part::bytes)
                        .sum();
    }
}
