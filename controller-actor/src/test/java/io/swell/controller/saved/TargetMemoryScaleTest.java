package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.serialization.SerializationExtension;
import io.swell.controller.ControllerFixture;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Uses names of 63 characters. Artery drops a message above its frame size of 256 KiB, and with it all targets inside.
 */
class TargetMemoryScaleTest {

    private static final int FRAME = 256 * 1_024;

    private final ControllerFixture cluster = new ControllerFixture();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aHundredThousandTargetsAreRecalledFromShardsWellBelowAFrame() {
        Map<DeploymentId, Integer> granted = grant(100_000, 1);
        grant(5_000, 2).forEach(granted::put);

        assertThat(TargetRecallTest.recalled(cluster, new Term(9, 9))).isEqualTo(granted);
        int largest = largestShard();
        System.out.println("targets: largest of " + Kind.TARGET.keys().size() + " shards: " + largest + " bytes");
        assertThat(largest).isLessThan(FRAME / 2);
    }

    @Test
    void writingOneOfTenThousandTargetsTakesAFewKilobytes() {
        grant(10_000, 1);

        assertThat(largestShard()).isLessThan(16 * 1_024);
    }

    private Map<DeploymentId, Integer> grant(int count, int target) {
        SavedTexts memory = new SavedTexts(cluster.kit.system(), new Term(1, 1));
        Map<DeploymentId, Integer> granted = new HashMap<>();
        Random random = new Random(7); // random letters, since shards are compressed
        for (int i = 0; i < count; i++) {
            String name = random.ints(63, 'a', 'z' + 1)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            granted.put(new DeploymentId(name), target);
        }
        granted.forEach((id, its) -> memory.noteTarget(id, its, null));
        memory.writeTargets();
        return granted;
    }

    private int largestShard() {
        int largest = 0;
        TestProbe<Object> answers = cluster.kit.createTestProbe(Object.class);
        for (String key : Kind.TARGET.keys()) {
            ControllerData.get(cluster.kit.system())
                    .replicator()
                    .tell(new Replicator.Get<>(
                            LWWMapKey.create(key),
                            Replicator.readLocal(),
                            answers.getRef().narrow()));
            Object answer = answers.receiveMessage(Duration.ofSeconds(20));
            LWWMap<?, ?> shard = (LWWMap<?, ?>) ((Replicator.GetSuccess<?>) answer).dataValue();
            byte[] bytes = SerializationExtension.get(cluster.kit.system())
                    .serialize(shard)
                    .get();
            largest = Math.max(largest, bytes.length);
        }
        return largest;
    }
}
