package io.swell;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** The live heap and the threads of this JVM. */
record JvmUse(long heapKiB, int threads) {

    static JvmUse now() {
        System.gc();
        long heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
        return new JvmUse(heap / 1_024, ManagementFactory.getThreadMXBean().getThreadCount());
    }
}
