package io.swell.controller.nodes.accounting;

import io.swell.shared.protocol.NodesStatus.Usage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A pool's measurements, such as start times and cost, in the form that is saved for the next controller. No decision is unsafe
 * without it.
 *
 * @param startMicros how long the latest nodes took to start, oldest first
 * @param secondsByNeed how long the load needed 0, 1, 2 and more nodes
 * @param nodeCpu processors that its latest node offered; 0 if they are declared or not known
 */
public record PoolMemory(String pool, List<Long> startMicros, Usage usage, List<Double> secondsByNeed, double nodeCpu) {

    /** The bills of all pools follow the pools, and then their nodes' processors. Stored bytes may end before either. */
    private static final int FORMAT = 1;

    public static byte[] write(List<PoolMemory> pools) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeInt(pools.size());
            for (PoolMemory pool : pools) {
                pool.write(out);
            }
            for (PoolMemory pool : pools) {
                pool.writeBills(out);
            }
            for (PoolMemory pool : pools) {
                out.writeDouble(pool.nodeCpu);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void write(DataOutputStream out) throws IOException {
        out.writeUTF(pool);
        out.writeInt(startMicros.size());
        for (long micros : startMicros) {
            out.writeLong(micros);
        }
        out.writeInt(usage.deployments().size());
        for (Map.Entry<String, Double> deployment : usage.deployments().entrySet()) {
            out.writeUTF(deployment.getKey());
            out.writeDouble(deployment.getValue());
        }
        out.writeDouble(usage.seconds());
        out.writeInt(usage.peakNodes());
        for (double value :
                List.of(usage.pricePerHour(), usage.spare(), usage.starting(), usage.draining(), usage.unusable())) {
            out.writeDouble(value);
        }
    }

    private void writeBills(DataOutputStream out) throws IOException {
        out.writeDouble(usage.paid().price());
        out.writeInt(usage.fixedNodes());
        out.writeInt(secondsByNeed.size());
        for (double seconds : secondsByNeed) {
            out.writeDouble(seconds);
        }
    }

    private PoolMemory readBills(DataInputStream in) throws IOException {
        Usage billed = usage.billed(in.readDouble(), in.readInt());
        List<Double> seconds = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            seconds.add(in.readDouble());
        }
        return new PoolMemory(pool, startMicros, billed, seconds, nodeCpu);
    }

    private PoolMemory withNodeCpu(double cpu) {
        return new PoolMemory(pool, startMicros, usage, secondsByNeed, cpu);
    }

    /** Nothing if the bytes are cut off or have a later format. */
    public static List<PoolMemory> read(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            List<PoolMemory> pools = new ArrayList<>();
            for (int left = in.readByte() == FORMAT ? in.readInt() : 0; left > 0; left--) {
                pools.add(read(in));
            }
            boolean hasBills = in.available() > 0;
            for (int i = 0; hasBills && i < pools.size(); i++) {
                pools.set(i, pools.get(i).readBills(in));
            }
            boolean hasSizes = in.available() > 0;
            for (int i = 0; hasSizes && i < pools.size(); i++) {
                pools.set(i, pools.get(i).withNodeCpu(in.readDouble()));
            }
            return pools;
        } catch (IOException _) {
            return List.of();
        }
    }

    private static PoolMemory read(DataInputStream in) throws IOException {
        String pool = in.readUTF();
        List<Long> starts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            starts.add(in.readLong());
        }
        Map<String, Double> deployments = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            deployments.put(in.readUTF(), in.readDouble());
        }
        return new PoolMemory(
                pool,
                starts,
                Usage.of(
                        in.readDouble(),
                        in.readInt(),
                        in.readDouble(),
                        deployments,
                        in.readDouble(),
                        in.readDouble(),
                        in.readDouble(),
                        in.readDouble()),
                List.of(),
                0);
    }
}
