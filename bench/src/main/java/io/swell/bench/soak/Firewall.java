package io.swell.bench.soak;

import io.swell.bench.jvm.BenchFailure;
import java.io.IOException;

/** Drops a node's packets, in the network namespace that {@code bench/run} has made for the soak test. */
final class Firewall {

    private Firewall() {}

    /** False outside such a namespace, where rules would affect other programs. */
    static boolean isAvailable() {
        return Boolean.getBoolean("soak.own-network");
    }

    /** Cuts off the node that listens on this port, and connects to others from this address. */
    static void cut(int port, String sourceAddress) throws IOException, InterruptedException {
        nft("""
                table ip soak {
                  chain packets {
                    type filter hook input priority 0;
                    tcp sport %1$d drop; tcp dport %1$d drop; ip saddr %2$s drop; ip daddr %2$s drop;
                  };
                }
                """.formatted(port, sourceAddress));
    }

    static void heal() throws IOException, InterruptedException {
        nft("delete table ip soak");
    }

    private static void nft(String command) throws IOException, InterruptedException {
        BenchFailure.unless(
                new ProcessBuilder("nft", command).inheritIO().start().waitFor() == 0, "nft failed: " + command);
    }
}
