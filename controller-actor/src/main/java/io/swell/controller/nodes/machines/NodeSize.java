package io.swell.controller.nodes.machines;

import io.swell.controller.fleet.hosts.Packing;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.ResourceAmounts;
import java.util.HashMap;
import java.util.Map;

/**
 * What a new node of one pool will offer. Declared amounts always hold, and the others are those of its latest node. A pool that
 * declares none and has had no node is guessed to have the processors of the cluster's other hosts. Without that guess, its first
 * node is taken to hold everything, so the others are ordered only when it has joined.
 */
public final class NodeSize {

    /** Stands for processors or memory that the pool does not declare, until a node has shown how much it has. */
    private static final double ANY = 1e18;

    private static final Map<String, Double> UNKNOWN = Map.of(Packing.CPU, ANY, Packing.MEMORY, ANY);

    private NodePoolConfig config;
    private ResourceAmounts known;
    private ResourceAmounts expected;
    private boolean mayGuess;
    private int doubts;
    private long nextDoubtMicros = Long.MIN_VALUE;

    NodeSize(NodePoolConfig config) {
        this.config = config;
        this.known = declaredOver(UNKNOWN);
        this.expected = known;
        this.mayGuess = !config.declaresSize();
    }

    /** The next nodes may differ from the earlier ones. */
    void forget(NodePoolConfig present) {
        config = present;
        observe(UNKNOWN);
        mayGuess = !present.declaresSize();
    }

    /** Takes in what a node of the pool offers. */
    void observe(Map<String, Double> offered) {
        known = declaredOver(offered);
        expected = known;
        mayGuess = false;
    }

    /** Takes in the processors of the cluster's largest host; 0 for none. A guess that is too large costs time, and a small one money. */
    public void guess(double cpu) {
        if (mayGuess) {
            expected = cpu > 0 ? withCpu(cpu) : known;
        }
    }

    /** The next node may be larger than expected. That is tried ever more rarely. */
    void doubt(long now) {
        if (now >= nextDoubtMicros && !expected.equals(declaredOver(UNKNOWN))) {
            observe(UNKNOWN);
            nextDoubtMicros = now + Times.pause(++doubts, 5 * Times.MINUTE, Times.HOUR);
        }
    }

    /** The processors that the next controller should expect; 0 if they are declared, or no node has shown them. */
    public double learnedCpu() {
        return config.declaresSize() || Packing.cpu(known) == ANY ? 0 : Packing.cpu(known);
    }

    /** Continues from the {@link #learnedCpu} of an earlier controller. */
    public void restore(double cpu) {
        if (mayGuess && cpu > 0) {
            observe(withCpu(cpu).amounts());
        }
    }

    /** To plan with. */
    ResourceAmounts expected() {
        return expected;
    }

    /** Without the guess, for which no replica is refused. */
    ResourceAmounts known() {
        return known;
    }

    /** The need of a replica that fills a node. Memory that is not declared is left out, since no node has all of it free. */
    public ResourceAmounts filled() {
        double cpu = Packing.cpu(expected);
        return config.resources().amounts().isEmpty() && cpu > 0
                ? new ResourceAmounts(Map.of(Packing.CPU, cpu))
                : config.resources();
    }

    private ResourceAmounts withCpu(double cpu) {
        return declaredOver(Map.of(Packing.CPU, cpu, Packing.MEMORY, ANY));
    }

    private ResourceAmounts declaredOver(Map<String, Double> others) {
        Map<String, Double> amounts = new HashMap<>(others);
        amounts.putAll(config.resources().amounts());
        return new ResourceAmounts(amounts);
    }
}
