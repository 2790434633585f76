package io.swell.shared.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a file include local files and resources of the class path, but no URL: reading a configuration must not use the
 * network. Missing includes are recorded, since HOCON ignores them.
 */
final class LocalIncludes implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderClasspath, ConfigIncluderURL {

    /** At least two letters before the colon, so that a Windows drive is no scheme. */
    private static final Pattern STARTS_WITH_SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+:.*");

    private final HoconFiles files;
    private final Path file;

    /** HOCON's own includer, which the parser sets first. */
    private final @Nullable ConfigIncluder hocon;

    /** @param file that includes others */
    LocalIncludes(HoconFiles files, Path file) {
        this(files, file, null);
    }

    private LocalIncludes(HoconFiles files, Path file, @Nullable ConfigIncluder hocon) {
        this.files = files;
        this.file = file;
        this.hocon = hocon;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return hocon == null ? new LocalIncludes(files, file, fallback) : this;
    }

    /** Includes a file relative to the including one, or else a resource. */
    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
        if (STARTS_WITH_SCHEME.matcher(what).matches()) {
            throw refused("only local files can be included, was: " + what);
        }
        List<Path> found = existing(names(what).map(name -> file.resolveSibling(name)));
        return found.isEmpty() ? resource(context, what) : merged(found);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
        List<Path> found = existing(names(what.getPath()).map(Path::of));
        return found.isEmpty() ? missing(context, what.getPath()) : merged(found);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String what) {
        return resource(context, "/" + what);
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
        throw refused("only local files can be included, was: " + what);
    }

    private ConfigObject resource(ConfigIncludeContext context, String what) {
        boolean exists = names(what).map(context::relativeTo).anyMatch(LocalIncludes::isThere);
        return exists
                ? Objects.requireNonNull(hocon, "the parser has not set its includer")
                        .include(context, what)
                : missing(context, what);
    }

    private static boolean isThere(@Nullable ConfigParseable resource) {
        try {
            return resource != null
                    && resource.parse(ConfigParseOptions.defaults().setAllowMissing(false)) != null;
        } catch (ConfigException.IO _) {
            return false;
        }
    }

    /** A name may be given without its extension; if there are several files, the first one overrides the others. */
    private static Stream<String> names(String what) {
        return Stream.of("", ".conf", ".json", ".properties").map(ending -> what + ending);
    }

    private static List<Path> existing(Stream<Path> candidates) {
        return candidates.filter(Files::isRegularFile).toList();
    }

    private ConfigObject merged(List<Path> found) {
        return found.stream()
                .map(files::read)
                .reduce(ConfigFactory.empty(), Config::withFallback)
                .root();
    }

    private ConfigObject missing(ConfigIncludeContext context, String what) {
        if (!context.parseOptions().getAllowMissing()) {
            throw refused("it must include " + what + ", which does not exist");
        }
        files.isMissing(what);
        return ConfigFactory.empty().root();
    }

    private ConfigException refused(String cause) {
        return new ConfigException.Parse(ConfigOriginFactory.newFile(file.toString()), cause);
    }
}
