package io.swell.handle;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import io.swell.handle.routing.WaitingMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequestSizeTest {

    private static final int MEGA = 1_000_000;

    private record Upload(String name, Object content) {}

    static Stream<Upload> ofOneMegabyte() {
        return Stream.of(
                new Upload("bytes", new byte[MEGA]),
                new Upload("floats", new float[MEGA / 4]),
                new Upload("matrix", new double[500][250]),
                new Upload("text", "x".repeat(MEGA)),
                new Upload("wide text", "語".repeat(MEGA / 2)),
                new Upload("buffer", ByteBuffer.allocate(MEGA)),
                new Upload("ByteString", ByteString.fromArray(new byte[MEGA])),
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
        WaitingMemory.Size size = RequestSize.of(request);
        return size.bytes()
                + size.largeParts().stream()
                        .mapToLong(WaitingMemory.Part::bytes)
                        .sum();
    }
}
