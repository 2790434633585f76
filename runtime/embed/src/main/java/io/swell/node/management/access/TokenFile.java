package io.swell.node.management.access;

import io.swell.node.management.access.Visitor.Role;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The token file. It is read again while it is used, so that tokens can be changed without a restart. */
public final class TokenFile {

    /** The port that a file is for. No role is valid at both, so a caller's token never opens the operators' routes. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    public enum Purpose {
        MANAGEMENT("management", Role.VIEWER, Role.OPERATOR),
        HTTP("http", Role.CALLER);

        final String section;
        final String key;
        final List<Role> roles;

        Purpose(String section, Role... roles) {
            this.section = section;
            this.key = "swell." + section + ".token-file";
            this.roles = List.of(roles);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);

    private static final long MOST_BYTES = 64 * 1_024;
    private static final Duration READ_AGAIN = Duration.ofSeconds(1);

    private static final Set<PosixFilePermission> FOR_OTHERS = EnumSet.of(
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE,
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE);

    private final Path file;
    private final Purpose purpose;
    private final LongSupplier nanoTime;
    private String text;
    private AccessTokens tokens;
    private String loggedProblem = "";
    private long readNanos;

    private TokenFile(Path file, Purpose purpose, LongSupplier nanoTime) {
        this.purpose = purpose;
        this.file = file;
        this.nanoTime = nanoTime;
        this.text = read(file);
        this.tokens = AccessTokens.parse(text, purpose, file.toString());
        this.readNanos = nanoTime.getAsLong();
    }

    /**
     * Reads the file.
     *
     * @throws InvalidConfiguration if it is missing or malformed, or if others can read it
     */
    public static TokenFile open(Path file, Purpose purpose) {
        return new TokenFile(file, purpose, System::nanoTime);
    }

    /** The same for the operators' endpoint. */
    public static TokenFile open(Path file) {
        return open(file, System::nanoTime);
    }

    static TokenFile open(Path file, LongSupplier nanoTime) {
        return new TokenFile(file, Purpose.MANAGEMENT, nanoTime);
    }

    /** The holder of the token; empty if it is not valid. */
    public synchronized Optional<Visitor> find(String token) {
        if (nanoTime.getAsLong() - readNanos >= READ_AGAIN.toNanos()) {
            readAgain();
        }
        return tokens.find(token);
    }

    /** A file that cannot be used changes nothing: somebody may be writing it. */
    private void readAgain() {
        readNanos = nanoTime.getAsLong();
        try {
            String latest = read(file);
            if (!latest.equals(text)) {
                tokens = AccessTokens.parse(latest, purpose, file.toString());
                text = latest;
                LOG.info("{} uses the changed tokens file={}", purpose.section, file);
            }
            loggedProblem = "";
        } catch (InvalidConfiguration e) {
            String latest = String.valueOf(e.getMessage());
            if (!latest.equals(loggedProblem)) {
                LOG.error(
                        "The previous tokens stay valid until you correct the token file: {}",
                        latest.replace("\n", "; "));
            }
            loggedProblem = latest;
        }
    }

    private String read(Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                throw invalid("must be a file that can be read", file.toString());
            }
            requireOwnersOnly(file);
            if (Files.size(file) > MOST_BYTES) {
                throw invalid("must have at most " + MOST_BYTES + " bytes", file.toString());
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException _) {
            throw invalid("must be a file that can be read", file.toString());
        }
    }

    /** The group may read a file that root owns: this is how services get their secrets, also on Kubernetes. */
    private void requireOwnersOnly(Path file) throws IOException {
        if (!Files.getFileStore(file).supportsFileAttributeView("posix")) {
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        Set<PosixFilePermission> excess = EnumSet.copyOf(FOR_OTHERS);
        excess.retainAll(permissions);
        if (Files.getAttribute(file, "unix:uid").equals(0)) {
            excess.remove(PosixFilePermission.GROUP_READ);
        }
        if (!excess.isEmpty()) {
            throw invalid(
                    "must not be open to others; use chmod 600 " + file, PosixFilePermissions.toString(permissions));
        }
    }

    private InvalidConfiguration invalid(String rule, String value) {
        return new InvalidConfiguration(List.of(new ConfigProblem(purpose.key, rule, value, "")));
    }
}
