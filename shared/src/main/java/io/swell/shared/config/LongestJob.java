package io.swell.shared.config;

import com.typesafe.config.Config;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.Origins;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The key {@code swell.longest-job}. Its default limits only a shutdown, while a written value also limits what Swell ends of its own accord. */
@InternalApi
public final class LongestJob {

    public static final String KEY = "swell.longest-job";

    static final Duration DEFAULT = Duration.ofSeconds(20);

    private LongestJob() {}

    /** Empty unless the user has written it. */
    public static Optional<Duration> written(Config resolved) {
        return isDefault(resolved, KEY) ? Optional.empty() : Optional.of(resolved.getDuration(KEY));
    }

    /** For a configuration that is passed on as text, in which these defaults would look written. */
    public static Config withoutDefaults(Config resolved) {
        Config rest = resolved;
        for (String key : List.of(KEY, "swell.deployment-defaults.graceful-shutdown-timeout")) {
            if (resolved.hasPath(key) && isDefault(resolved, key)) {
                rest = rest.withoutPath(key);
            }
        }
        return rest;
    }

    /** The value counts too, since a user's library may have a reference.conf of its own. */
    private static boolean isDefault(Config resolved, String key) {
        return Origins.isReference(resolved.getValue(key).origin())
                && resolved.getDuration(key).equals(DEFAULT);
    }
}
