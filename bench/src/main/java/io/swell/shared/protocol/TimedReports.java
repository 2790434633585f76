package io.swell.shared.protocol;

import akka.actor.ExtendedActorSystem;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The product's serializer of load reports, which also records their arrival: the time at which all bytes of a report
 * are read from the connection, but none is decoded. {@link #CONFIGURATION} puts it in place of the product's own.
 */
public final class TimedReports extends SerializerWithStringManifest implements ByteBufferSerializer {

    /** HOCON that makes a node use this serializer. */
    public static final String CONFIGURATION =
            "akka.actor.serializers.swell-report = \"" + TimedReports.class.getName() + "\"\n";

    private static final Recorder AGES = new Recorder(3);

    private final PushMetricsSerializer shipped;

    public TimedReports(ExtendedActorSystem system) {
        this.shipped = new PushMetricsSerializer(system);
    }

    /**
     * Age of the reports that arrived since the last call, in microseconds. Their senders must have the same monotonic
     * clock as this JVM.
     */
    public static Histogram takeAges() {
        return AGES.getIntervalHistogram();
    }

    @Override
    public Object fromBinary(ByteBuffer buffer, String manifest) throws NotSerializableException {
        long nowNanos = System.nanoTime();
        Object read = shipped.fromBinary(buffer, manifest);
        if (read instanceof PushMetrics push) {
            AGES.recordValue(Math.max(0, nowNanos / 1_000 - push.report().processMicros()));
        }
        return read;
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public int identifier() {
        return shipped.identifier();
    }

    @Override
    public String manifest(Object message) {
        return shipped.manifest(message);
    }

    @Override
    public byte[] toBinary(Object message) {
        return shipped.toBinary(message);
    }

    @Override
    public void toBinary(Object message, ByteBuffer buffer) {
        shipped.toBinary(message, buffer);
    }
}
