package io.swell.bench.controller;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.swell.bench.jvm.ChildCommands;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** The most heap that a collection has left in use. That includes old garbage, but forced collections would disturb the controller. */
final class PeakHeap {

    private final AtomicLong bytes = new AtomicLong();

    PeakHeap() {
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            ((NotificationEmitter) collector).addNotificationListener((event, _) -> collected(event), null, null);
        }
    }

    private void collected(Notification event) {
        var after = GarbageCollectionNotificationInfo.from((CompositeData) event.getUserData())
                .getGcInfo()
                .getMemoryUsageAfterGc();
        long used = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool ->
                        Objects.requireNonNull(after.get(pool.getName())).getUsed())
                .sum();
        bytes.accumulateAndGet(used, Math::max);
    }

    void reset() {
        bytes.set(0);
    }

    /** In bytes, since the last reset. Without a collection in that time, it is the live heap now. */
    long take() {
        long peak = bytes.get();
        return peak > 0 ? peak : ChildCommands.liveHeap(1);
    }
}
