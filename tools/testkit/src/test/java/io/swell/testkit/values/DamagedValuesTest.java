package io.swell.testkit.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.codec.TypeCodec;
import io.swell.shared.codec.ValueRefusal;
import io.swell.testsupport.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import scala.Some;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/** Fuzzes the reader with damaged values of both formats. {@code -Dfuzz.minutes=10 -DargLine=-Xmx64m} makes a long run of it. */
class DamagedValuesTest {

    static final class Link {
        @Nullable
        Link added;

        @Nullable
        Link next;

        Set<Link> others = new LinkedHashSet<>();
        Page page = new Page();
    }

    @SuppressWarnings("serial")
    static final class Page extends ArrayList<String> {
        long total = 5;
    }

    private record Written(TypeCodec reader, byte[] bytes) {}

    @RegisterExtension
    static final TwoSystems SYSTEMS = new TwoSystems();

    private final List<Written> corpus = new ArrayList<>();
    private long read;
    private long refused;
    private long slowestNanos;

    @BeforeEach
    void writeCorpus() throws IOException {
        Link link = new Link();
        link.added = new Link();
        link.next = link.added;
        link.next.others.add(link);
        link.page.add("ä");
        List<Sample> samples = new ArrayList<>(Sample.allIn(new JavaValues()));
        samples.add(new Sample("cycle", Link.class, link));
        samples.add(new Sample(
                "all", Object.class, samples.stream().map(Sample::value).toList()));
        samples.add(new Sample(
                "scala",
                Object.class,
                Some.apply(new Tuple2<>(
                        1L,
                        CollectionConverters.asScala(Map.of(
                                1, CollectionConverters.asScala(List.of("a")).toList()))))));
        for (Sample sample : samples) {
            SYSTEMS.reader.declare(sample.type());
            TypeCodec writer = SYSTEMS.writer.codecs().of(sample.type());
            TypeCodec reader = SYSTEMS.reader.codecs().of(sample.type());
            corpus.add(new Written(reader, writer.toBytes(sample.value(), false)));
        }
    }

    @Test
    void eachInputIsReadOrRefused() throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("fuzz.minutes", 0));
        do {
            Seeds.check(read + refused, 100_000, this::readDamaged);
        } while (System.nanoTime() - end < 0);

        System.out.printf(
                "%d read, %d refused; the slowest took %d ms of CPU%n", read, refused, slowestNanos / 1_000_000);
        assertThat(read).isPositive();
        assertThat(refused).isPositive();
    }

    private void readDamaged(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Written original = corpus.get(corpus.size()
                - 1
                - random.nextInt(random.nextBoolean() ? 3 : corpus.size())); // the last are the richest
        byte[] bytes = original.bytes();
        for (int left = random.nextInt(1, 4); left > 0 && bytes.length > 1; left--) {
            bytes = damage(bytes, random);
        }
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        try {
            original.reader().fromBytes(bytes);
            read++;
        } catch (ValueRefusal | IOException e) {
            refused++;
        } catch (VirtualMachineError e) {
            throw new AssertionError(e);
        }
        slowestNanos =
                Math.max(slowestNanos, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began);
    }

    /** Replaces some bytes after the first, which names the format. */
    private byte[] damage(byte[] bytes, SplittableRandom random) {
        int at = random.nextInt(1, bytes.length);
        byte[] other = corpus.get(random.nextInt(corpus.size())).bytes();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, at);
        switch (random.nextInt(8)) {
            case 0 -> {
                return out.toByteArray();
            }
            case 1 -> out.writeBytes(new byte[] {-1, -1, -1, -1, 7}); // the largest count
            case 2 -> out.writeBytes(new byte[] {(byte) 0xE4, -1, -1, -1, 0x7F}); // the largest int
            case 3 -> IntStream.range(0, random.nextInt(3_000)).forEach(i -> out.write(bytes[at]));
            case 4 -> out.writeBytes(Arrays.copyOfRange(other, random.nextInt(other.length), other.length));
            case 5 -> out.write(bytes[at] ^ (1 << random.nextInt(8)));
            default -> out.write(random.nextInt(256));
        }
        out.write(bytes, at + 1, bytes.length - at - 1);
        return out.toByteArray();
    }
}
