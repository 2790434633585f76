package io.swell.bench.services;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CompatibleFieldSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import io.swell.shared.codec.KnownClasses;
import io.swell.shared.codec.TypeCodec;
import io.swell.shared.codec.ValueCodecs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.apache.fory.Fory;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads values with Swell, Kryo and Fory. All allow added fields and keep shared objects. The other two get their classes
 * registered, which saves them the names.
 */
public final class ValueFormats implements Bench {

    public enum State {
        OPEN,
        PAID,
        SHIPPED
    }

    public record Order(
            long id,
            String customer,
            String city,
            int quantity,
            double price,
            boolean isGift,
            State state,
            Instant placed,
            List<String> tags) {}

    /** The same as a class. */
    public static final class OrderBean {
        private long id;
        private String customer = "";
        private String city = "";
        private int quantity;
        private double price;
        private boolean isGift;
        private State state = State.OPEN;
        private Instant placed = Instant.EPOCH;
        private List<String> tags = List.of();

        static OrderBean of(Order order) {
            OrderBean bean = new OrderBean();
            bean.id = order.id;
            bean.customer = order.customer;
            bean.city = order.city;
            bean.quantity = order.quantity;
            bean.price = order.price;
            bean.isGift = order.isGift;
            bean.state = order.state;
            bean.placed = order.placed;
            bean.tags = order.tags;
            return bean;
        }

        Order asRecord() {
            return new Order(id, customer, city, quantity, price, isGift, state, placed, tags);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OrderBean it && asRecord().equals(it.asRecord());
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    private interface Step<A, B> {
        B apply(A input) throws IOException;
    }

    private record Format(String name, Step<Object, byte[]> write, Step<byte[], Object> read) {}

    private record Case(String name, Type type, Object value) {}

    private static final List<Class<?>> CLASSES = List.of(State.class, Order.class, OrderBean.class);
    private static final long ROUND_NANOS = 50_000_000;

    @Override
    public String question() {
        return "how many bytes and how much CPU does a value take, beside Kryo and Fory?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchReport report = new BenchReport("values");
        TextTable table = new TextTable("value", "format", ">bytes", ">CPU µs to write and read");
        ValueCodecs codecs = new ValueCodecs(new ObjectMapper(), new KnownClasses(TypeFactory.defaultInstance()));
        Format kryo = kryo();
        Format fory = fory();
        Samples cpuRatios = new Samples();
        Samples sizeRatios = new Samples();
        try {
            for (Case each : cases()) {
                TypeCodec codec = codecs.of(each.type());
                List<Format> formats = List.of(
                        new Format(
                                "Swell",
                                it -> codec.toBytes(it, false),
                                it -> Objects.requireNonNull(codec.fromBytes(it))),
                        kryo,
                        fory);
                List<Samples> micros = measure(formats, each.value(), call.quick() ? 4 : 30);
                int[] bytes = new int[formats.size()];
                for (int i = 0; i < bytes.length; i++) {
                    Format format = formats.get(i);
                    bytes[i] = format.write().apply(each.value()).length;
                    table.row(
                            each.name(), format.name(), bytes[i], micros.get(i).text("%.1f"));
                    var figures = report.variant(each.name() + ", " + format.name());
                    figures.put("bytes", bytes[i]);
                    figures.put("cpuMicros", micros.get(i).median());
                }
                cpuRatios.add(micros.get(0).median() / micros.get(1).median());
                sizeRatios.add((double) bytes[0] / bytes[1]);
            }
        } catch (IOException e) {
            throw new BenchFailure("a value cannot be copied", e);
        }
        return report.table(table)
                .must(Must.atMost("CPU beside Kryo, worst case", "times", 1, cpuRatios.max()))
                .must(Must.atMost("bytes beside Kryo, worst case", "times", 1.2, sizeRatios.max()));
    }

    /** The formats take turns. The first half of the rounds warms up. */
    private static List<Samples> measure(List<Format> formats, Object value, int rounds) throws IOException {
        List<Samples> micros = formats.stream().map(it -> new Samples()).toList();
        for (int round = -rounds; round < rounds; round++) {
            for (int i = 0; i < formats.size(); i++) {
                double taken = microsOfCopy(formats.get(i), value);
                if (round >= 0) {
                    micros.get(i).add(taken);
                }
            }
        }
        return micros;
    }

    private static double microsOfCopy(Format format, Object value) throws IOException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadCpuTime();
        long taken = 0;
        int copies = 0;
        Object copy = null;
        for (; taken < ROUND_NANOS; copies++) {
            copy = format.read().apply(format.write().apply(value));
            taken = threads.getCurrentThreadCpuTime() - began;
        }
        if (!Objects.deepEquals(value, copy)) {
            throw new BenchFailure(format.name() + " has changed the value");
        }
        return taken / 1e3 / copies;
    }

    private static List<Case> cases() {
        SplittableRandom random = new SplittableRandom(1);
        List<Order> records = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            records.add(new Order(
                    1_000_000L + i,
                    "customer-" + random.nextInt(100_000),
                    "city " + random.nextInt(500),
                    random.nextInt(200),
                    random.nextDouble(),
                    random.nextBoolean(),
                    State.values()[i % 3],
                    Instant.ofEpochMilli(1_800_000_000_000L + random.nextInt()),
                    new ArrayList<>(List.of("tag" + random.nextInt(20)))));
        }
        TypeFactory types = TypeFactory.defaultInstance();
        return List.of(
                new Case(
                        "1,000 beans",
                        types.constructCollectionType(List.class, OrderBean.class),
                        new ArrayList<>(records.stream().map(OrderBean::of).toList())),
                new Case("1,000 records", types.constructCollectionType(List.class, Order.class), records),
                new Case(
                        "10,000 doubles", double[].class, random.doubles(10_000).toArray()),
                new Case(
                        "10,000 ints",
                        int[].class,
                        random.ints(10_000, 0, 100_000).toArray()));
    }

    private static Format kryo() {
        Kryo kryo = new Kryo();
        kryo.setDefaultSerializer(CompatibleFieldSerializer.class);
        kryo.setReferences(true);
        CLASSES.forEach(kryo::register);
        List.of(ArrayList.class, Instant.class, double[].class, int[].class).forEach(kryo::register);
        Output out = new Output(4_096, -1);
        return new Format(
                "Kryo",
                value -> {
                    out.reset();
                    kryo.writeClassAndObject(out, value);
                    return out.toBytes();
                },
                bytes -> kryo.readClassAndObject(new Input(bytes)));
    }

    private static Format fory() {
        org.apache.fory.logging.LoggerFactory.disableLogging();
        Fory fory = Fory.builder()
                .withXlang(false)
                .withCompatible(true)
                .withRefTracking(true)
                .build();
        CLASSES.forEach(fory::register);
        return new Format("Fory", fory::serialize, fory::deserialize);
    }
}
