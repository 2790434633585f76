package io.swell.controller.status.diagnosis;

import io.swell.controller.load.account.RecentMisses.Counts;
import io.swell.controller.load.bottleneck.ProcessorUse;
import io.swell.controller.load.slots.Slowdown;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.status.cure.Findings;
import io.swell.controller.status.cure.Peak;
import io.swell.controller.status.cure.Remedy;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.Part;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The symptoms of a deployment without trouble, for a test to change. */
public final class Seen {

    public static final DeploymentId SHOP = new DeploymentId("shop");
    public static final Remedy.Held HELD = new Remedy.Held(0.5, 0.05, List.of());

    public DeploymentConfig config = DeploymentText.read(SHOP, "{\"autoscaling\": {\"slo\": {\"wait\": \"500ms\"}}}");
    public Optional<Counts> misses = Optional.empty();
    public Part queuedAt = Part.LIMIT;
    public Part inside = Part.UNKNOWN;
    public double silentSeconds;
    public Slowdown slowdown = Slowdown.NONE;
    public Optional<Symptoms.Plateau> plateau = Optional.empty();
    public ProcessorUse hosts = new ProcessorUse(SHOP);
    public Optional<String> overloaded = Optional.empty();
    public boolean lacksConnections;
    public double callsOfNode = Double.POSITIVE_INFINITY;
    public Optional<Peak> present = Optional.empty();
    public List<Peak> ofLastDay = List.of();

    /** Of 20 s. */
    public static ThroughputWindow window(int rate, int atOnce) {
        return new ThroughputWindow(20, 20L * rate, 20L * rate, 0, 0, 20.0 * atOnce, false);
    }

    public static Optional<Symptoms.Plateau> flat(OptionalInt usefulReplicas) {
        return Optional.of(new Symptoms.Plateau(window(77, 10), window(77, 100), usefulReplicas));
    }

    /** Of 1,000 requests. */
    public static Optional<Counts> missing(int late, int unexplained) {
        return Optional.of(new Counts(1_000, late, unexplained, 0, false, true, Optional.empty()));
    }

    /** At 08:00 UTC. */
    public static Peak peak(Remedy remedy) {
        return new Peak("size", 10, 1, 1_800_000_000_000L, Optional.empty(), remedy);
    }

    public Symptoms symptoms() {
        Symptoms.Server server = new Symptoms.Server(
                3,
                1,
                2,
                overloaded,
                Optional.empty(),
                lacksConnections,
                new Symptoms.NodeSize(10, queuedAt, false, false));
        return new Symptoms(
                config,
                misses,
                Optional.of(window(77, 100)),
                new Symptoms.Waits(0, queuedAt, inside, silentSeconds, Optional.empty(), false),
                slowdown,
                plateau,
                hosts,
                Optional.of(server).filter(any -> config.isServer()),
                new Findings(present, ofLastDay, Findings.NONE.connections(), callsOfNode),
                List.of(),
                Vitals.SOUND);
    }

    public Diagnosis diagnosis() {
        return Diagnosis.of(symptoms());
    }
}
