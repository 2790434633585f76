package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.OnOff;
import io.swell.bench.OnOff.Block;
import io.swell.bench.Rig.Measured;
import io.swell.bench.Samples;
import io.swell.bench.sender.Way;
import java.util.ArrayList;
import java.util.List;

/** One way to report at one share of changing deployments, with its measurements from all rounds. */
final class FanInCase {

    static final int PROCESSES = 10;
    static final int HANDLES = 1_500;

    /** CPU time while this case was reporting, and the index of the off block before it. */
    private record On(Block block, int offBefore) {}

    final Way way;
    final double changing;
    final Samples messagesPerSecond = new Samples();
    final Samples bytesPerEntry = new Samples();
    final Samples compilingMicrosPerHandle = new Samples();
    final Samples ageP50 = new Samples();
    final Samples ageP99 = new Samples();

    /** Share of the sent entries that the receiver took in the same time: less than 1 if it cannot keep up. */
    final Samples takenShare = new Samples();

    private final Samples entriesPerSecond = new Samples();
    private final Samples senderMicrosPerSecond = new Samples();
    private final List<On> ons = new ArrayList<>();

    FanInCase(Way way, double changing) {
        this.way = way;
        this.changing = changing;
    }

    boolean isSwell() {
        return way == Way.SWELL;
    }

    void add(Measured measured, int offBefore, JsonNode ages, double bytesPerMessage) {
        ons.add(new On(Block.ofController(measured), offBefore));
        messagesPerSecond.add(measured.messagesPerSecond());
        entriesPerSecond.add(measured.entriesPerSecond());
        senderMicrosPerSecond.add(measured.perSecond(measured.senderMicros()));
        double compiling = isSwell() ? measured.controllerCompilingMicros() : measured.idleCompilingMicros();
        compilingMicrosPerHandle.add(measured.perSecond(compiling) / handles());
        bytesPerEntry.add(bytesPerMessage * measured.messages() / measured.entries());
        takenShare.add(isSwell() ? 1 : ages.get("entries").asDouble() / measured.entries());
        ageP50.add(ages.get("ageMillisP50").asDouble());
        ageP99.add(ages.get("ageMillisP99").asDouble());
    }

    /**
     * CPU time that the reports cost their receiver, in microseconds per second. Swell's receiver is the controller,
     * that of the other ways is the sink.
     */
    Samples microsPerSecond(OnOff onOff) {
        Samples costs = new Samples();
        ons.forEach(on -> costs.add(onOff.cost(on.block(), on.offBefore(), !isSwell())));
        return costs;
    }

    /** The same per registered handle and interval of 1 s. */
    Samples microsPerHandle(OnOff onOff) {
        return microsPerSecond(onOff).times(1.0 / handles());
    }

    /** The same per entry sent. */
    Samples microsPerEntry(OnOff onOff) {
        return microsPerSecond(onOff).times(1 / entriesPerSecond.median());
    }

    /**
     * CPU time of the sender per handle and interval, in microseconds: all ten processes together, minus what the
     * sender uses without reports.
     */
    Samples senderMicrosPerHandle(double senderIdleMicrosPerSecond) {
        return senderMicrosPerSecond.minus(senderIdleMicrosPerSecond).times(1.0 / handles());
    }

    private static double handles() {
        return PROCESSES * HANDLES;
    }
}
