package io.swell.spring.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.properties.PropertyValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The settings under {@code swell.spring}, which {@code reference.conf} explains.
 *
 * @param propagatesUser empty if the application has not chosen
 */
public record SpringSettings(
        boolean isStrict,
        boolean allowsWorkInEveryJvm,
        InTransaction callsInTransactions,

        boolean usesApplicationJackson,
        boolean propagatesMdc,
        boolean propagatesLocale,
        Optional<Boolean> propagatesUser,
        NodeStart startNode,
        Servers servers) {

    /**
     * For the application's own servers.
     *
     * @param web the deployment of its web server
     * @param grpc that of its gRPC server
     */
    public record Servers(
            Optional<String> web,
            Optional<String> grpc,
            List<String> probes,
            List<String> longPolls,
            Optional<Duration> maxConnectionAge) {

        public Optional<String> deployment() {
            return web.or(() -> grpc);
        }
    }

    /** When a node starts whose deployments are all servers. */
    public enum NodeStart {
        AUTO,
        FIRST,
        IN_BACKGROUND,
        IF_NEEDED
    }

    /** What happens to a call within an open transaction. */
    public enum InTransaction {
        /** The call fails if its method would have joined the transaction. */
        AUTO,
        REFUSE,
        ALLOW
    }

    /**
     * Reads them from the node's whole configuration.
     *
     * @throws InvalidConfiguration with all wrong keys and values
     */
    public static SpringSettings of(Config root) {
        Reader section = new Reader(root);
        SpringSettings settings = new SpringSettings(
                section.truth("strict"),
                section.truth("work-in-every-jvm"),
                section.inTransaction("calls-in-transactions"),
                section.truth("use-application-jackson"),
                section.truth("propagate.mdc"),
                section.truth("propagate.locale"),
                section.optionalTruth("propagate.user"),
                section.nodeStart("start-node"),
                section.servers());
        section.finish();
        return settings;
    }

    /** Only the servers' part, which is needed before the node starts. The node reports what is wrong in it. */
    public static Servers serversOf(Config root) {
        return new Reader(root).servers();
    }

    private static final class Reader {
        private static final String SECTION = "swell.spring.";

        private final Config root;
        private final TreeSet<String> known = new TreeSet<>();
        private final List<ConfigProblem> problems = new ArrayList<>();

        Reader(Config root) {
            this.root = root;
        }

        boolean truth(String key) {
            return read(key, "must be true or false", () -> root.getBoolean(SECTION + key), false);
        }

        Optional<Boolean> optionalTruth(String key) {
            known.add(key);
            return root.hasPath(SECTION + key) ? Optional.of(truth(key)) : Optional.empty();
        }

        Servers servers() {
            Optional<String> web = optional("web.deployment", "must be a deployment's name", this::text, name -> true);
            return new Servers(
                    web,
                    optional(
                            "grpc.deployment",
                            "must be a deployment's name, and equal to web.deployment if that is set, since both servers share their node",
                            this::text,
                            name -> web.orElse(name).equals(name)),
                    paths("web.probes"),
                    paths("web.long-polls"),
                    optional(
                            "max-connection-age",
                            "must be a duration of at least 1s",
                            root::getDuration,
                            age -> age.toSeconds() >= 1));
        }

        private List<String> paths(String key) {
            return optional(
                            key,
                            "must be a list of paths that begin with /",
                            root::getStringList,
                            paths -> paths.stream().allMatch(path -> path.startsWith("/")))
                    .orElse(List.of());
        }

        private String text(String path) {
            if (root.getValue(path).unwrapped() instanceof String text) {
                return text;
            }
            throw new IllegalArgumentException("no text");
        }

        private <T> Optional<T> optional(String key, String rule, Function<String, T> value, Predicate<T> isValid) {
            known.add(key);
            if (!root.hasPath(SECTION + key)) {
                return Optional.empty();
            }
            Optional<T> read = read(key, rule, () -> Optional.of(value.apply(SECTION + key)), Optional.empty());
            if (read.isPresent() && !isValid.test(read.get())) {
                refuse(SECTION + key, rule);
            }
            return read;
        }

        InTransaction inTransaction(String key) {
            return read(
                    key,
                    "must be auto, refuse or allow",
                    () -> InTransaction.valueOf(root.getString(SECTION + key).toUpperCase(Locale.ROOT)),
                    InTransaction.AUTO);
        }

        NodeStart nodeStart(String key) {
            return read(
                    key,
                    "must be auto, first, in-background or if-needed",
                    () -> NodeStart.valueOf(
                            root.getString(SECTION + key).replace('-', '_').toUpperCase(Locale.ROOT)),
                    NodeStart.FIRST);
        }

        private <T> T read(String key, String rule, Supplier<T> value, T standIn) {
            known.add(key);
            try {
                return value.get();
            } catch (ConfigException | IllegalArgumentException _) {
                refuse(SECTION + key, rule);
                return standIn;
            }
        }

        void finish() {
            if (root.root().get("swell") instanceof ConfigObject swell
                    && swell.get("spring") instanceof ConfigObject keys) {
                keys.toConfig().entrySet().stream()
                        .filter(entry -> !known.contains(entry.getKey()))
                        .forEach(entry -> refuse(
                                SECTION + entry.getKey(),
                                "is not a known key; the keys are " + String.join(", ", known)));
            }
            if (root.hasPath("swell.enabled")
                    && !root.getString("swell.enabled").equals("true")) {
                refuse("swell.enabled", "takes effect only as true or false in Spring's properties");
            }
            if (!problems.isEmpty()) {
                throw new InvalidConfiguration(problems);
            }
        }

        private void refuse(String path, String rule) {
            Optional<ConfigValue> value = root.hasPath(path) ? Optional.of(root.getValue(path)) : Optional.empty();
            problems.add(new ConfigProblem(
                    path,
                    rule,
                    value.map(it -> it.unwrapped().toString()).orElse(""),
                    value.map(it -> PropertyValues.text(it.origin())).orElse("")));
        }
    }
}
