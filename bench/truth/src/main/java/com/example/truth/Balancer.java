package com.example.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.Comparator;
import java.util.OptionalLong;

/** Gives each request to the node that has the fewest. While it is sticky, the first node gets all. */
final class Balancer implements Clients.Client {

    private record Node(Clients.Client client, AtomicInteger open) {}

    private final List<Node> nodes = new ArrayList<>();
    private boolean isSticky;

    synchronized void add(Clients.Client client) { nodes.add(new Node(client, new AtomicInteger())); }

    synchronized void removeNewest() { nodes.remove(nodes.size() - 1); }

    synchronized void stick() { isSticky = true; }

    private synchronized Node choose() {
        List<Node> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled);
        Node node = isSticky ? nodes.get(0) : Collections.min(shuffled, Comparator.comparingInt(each -> each.open().get()));
        node.open().incrementAndGet();
        return node;
    }

    @Override
    public OptionalLong send(String page, int millis) throws Exception {
        Node node = choose();
        try { return node.client().send(page, millis); } finally { node.open().decrementAndGet(); }
    }
}
