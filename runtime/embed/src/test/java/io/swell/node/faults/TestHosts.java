package io.swell.node.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hosts on this machine: network namespaces of Linux with an address each, in two parts of one network. They reach each other
 * and nothing else. To make them, a process needs root and the program {@code ip}.
 */
final class TestHosts implements AutoCloseable {

    enum Part {
        ONE,
        OTHER
    }

    /** What a host does with the packets of TCP. */
    enum Firewall {
        OPEN("accept", "accept"),
        DROPS("drop", "drop"),
        /** As if no program listened. */
        REJECTS("reject", "reject"),
        /** Its packets arrive, but it gets none. */
        ONE_WAY("drop", "accept");

        private final String incoming;
        private final String outgoing;

        Firewall(String incoming, String outgoing) {
            this.incoming = incoming;
            this.outgoing = outgoing;
        }
    }

    private static final String PREFIX = "10.203.0.";

    private final String name = "swell-" + ProcessHandle.current().pid();
    private final String hub = name + "-hub";
    private final List<String> namespaces = new ArrayList<>();
    private final Map<Integer, Integer> replaced = new HashMap<>();

    TestHosts() {
        add(hub);
        for (Part part : Part.values()) {
            ip("-n", hub, "link", "add", bridge(part), "type", "bridge");
            ip("-n", hub, "link", "set", bridge(part), "up");
        }
        ip("-n", hub, "link", "add", "between-one", "type", "veth", "peer", "name", "between-other");
        ip("-n", hub, "link", "set", "between-one", "master", bridge(Part.ONE), "up");
        ip("-n", hub, "link", "set", "between-other", "master", bridge(Part.OTHER), "up");
    }

    /** Whether this process can make hosts. */
    static boolean arePossible() {
        return "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/sbin/ip"));
    }

    /** Whether it can also give them firewalls. */
    static boolean canHaveFirewalls() {
        return arePossible() && Files.isExecutable(Path.of("/usr/sbin/nft"));
    }

    /** Gives a host a firewall against all others, in place of the one that it had. */
    void firewall(int number, Firewall firewall) {
        String rules = "flush ruleset; add table inet cut;"
                + " add chain inet cut in { type filter hook input priority 0; };"
                + " add chain inet cut out { type filter hook output priority 0; };"
                + " add rule inet cut in iifname eth0 meta l4proto tcp " + firewall.incoming + ";"
                + " add rule inet cut out oifname eth0 meta l4proto tcp " + firewall.outgoing;
        ip("netns", "exec", namespace(number), "nft", rules);
    }

    /** Adds a host. */
    void add(int number, Part part) {
        String host = namespace(number);
        add(host);
        ip("-n", hub, "link", "add", link(number), "type", "veth", "peer", "name", "eth0", "netns", host);
        ip("-n", hub, "link", "set", link(number), "master", bridge(part), "up");
        ip("-n", host, "address", "add", address(number) + "/24", "dev", "eth0");
        ip("-n", host, "link", "set", "eth0", "up");
        ip("-n", host, "link", "set", "lo", "up");
    }

    String address(int number) {
        return PREFIX + (replaced.getOrDefault(number, number) + 1);
    }

    /** Takes a host away without closing its connections, and adds another one with this number and the address of {@code unused}. */
    void replace(int number, int unused) {
        ip("-n", hub, "link", "del", link(number));
        add(unused, Part.ONE);
        replaced.put(number, unused);
    }

    /** What runs a command on a host. */
    String[] through(int number) {
        return new String[] {"ip", "netns", "exec", namespace(number)};
    }

    /** Cuts the two parts of the network from each other, or connects them again. */
    void connectParts(boolean connected) {
        ip("-n", hub, "link", "set", "between-one", connected ? "up" : "down");
    }

    /** Cuts a host off from all others, or connects it again. */
    void connect(int number, boolean connected) {
        ip("-n", hub, "link", "set", link(number), connected ? "up" : "down");
    }

    /** Cuts two hosts from each other, which both go on reaching all others, or connects them again. */
    void connect(int one, int other, boolean connected) {
        ip("-n", namespace(one), "route", connected ? "del" : "add", "blackhole", address(other) + "/32");
        ip("-n", namespace(other), "route", connected ? "del" : "add", "blackhole", address(one) + "/32");
    }

    private void add(String namespace) {
        ip("netns", "add", namespace);
        namespaces.add(namespace);
    }

    private String namespace(int number) {
        return name + "-" + replaced.getOrDefault(number, number);
    }

    private static String link(int number) {
        return "host" + number;
    }

    private static String bridge(Part part) {
        return part == Part.ONE ? "one" : "other";
    }

    private static void ip(String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new AssertionError(String.join(" ", command) + ": " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted during " + command, e);
        }
    }

    @Override
    public void close() {
        namespaces.forEach(namespace -> ip("netns", "del", namespace));
    }
}
