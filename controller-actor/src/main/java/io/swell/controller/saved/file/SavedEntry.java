package io.swell.controller.saved.file;

import io.swell.shared.id.DeploymentId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A text that controllers save, and its time: of two texts with the same name, the one with the higher time counts.
 *
 * @param name of the deployment, or another word without spaces
 * @param text on one line, in the format of the class that wrote it
 */
public record SavedEntry(Kind kind, String name, long time, String text) {

    /**
     * What a text describes, and in which maps of Distributed Data it is. Files contain its name in lower case. Each map is
     * sent as a whole, so it must stay well below a frame of Artery.
     */
    public enum Kind {
        /** The latest controller's term. */
        TERM("terms", "swell-controller-term", 0),
        /** A deployment's target, and a manual order that holds. Its shards suffice for 100,000 deployments. */
        TARGET("targets", "swell-targets-", 256),
        /** The configuration that an operator applied to a deployment. Its shards suffice for 10,000 of the usual size. */
        APPLIED("applied configurations", "swell-applied-", 64),
        /** The state of a deployment's policy. Each has its own map: some have kilobytes, most deployments have none. */
        POLICY("states of policies", "swell-policy-", 0);

        private final String inWords;
        private final String prefix;
        private final int shards;

        Kind(String inWords, String prefix, int shards) {
            this.inWords = inWords;
            this.prefix = prefix;
            this.shards = shards;
        }

        /** The kind of the texts in the map with this key. */
        public static Kind of(String key) {
            return Stream.of(values())
                    .filter(kind -> key.startsWith(kind.prefix))
                    .findFirst()
                    .orElse(TARGET);
        }

        public String inWords() {
            return inWords;
        }

        /** The key of the map that has the entry of this name. */
        public String key(String name) {
            return switch (this) {
                case TERM -> prefix;
                case POLICY -> prefix + new DeploymentId(name).name();
                case TARGET, APPLIED -> key(shard(name));
            };
        }

        private String key(int shard) {
            return prefix + shard + "-of-" + shards;
        }

        /** The same in every JVM. */
        public int shard(String name) {
            return Math.floorMod(name.hashCode(), shards);
        }

        /** The keys of all shards. */
        public List<String> keys() {
            return IntStream.range(0, shards).mapToObj(this::key).toList();
        }
    }
}
