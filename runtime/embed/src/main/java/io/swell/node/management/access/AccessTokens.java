package io.swell.node.management.access;

import io.swell.node.management.access.Visitor.Role;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.id.DeploymentId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tokens and their holders. A file has one token per line, after a role, such as {@code operator}, and a name. A name
 * may have two tokens, so that its holder can change from one to the other. A caller's token may be followed by the
 * deployments to which it is limited.
 */
public final class AccessTokens {

    private static final int MOST_PER_NAME = 2;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9@._-]{1,64}");

    /**
     * Characters that are legal in bearer tokens (RFC 6750) and in cookies (RFC 6265); long enough not to be guessed.
     */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{32,256}=*");

    private final List<Entry> entries;

    private record Entry(byte[] hash, Visitor visitor) {}

    private AccessTokens(List<Entry> entries) {
        this.entries = List.copyOf(entries);
    }

    /**
     * Reads the lines. Blank ones and those that begin with {@code #} are ignored.
     *
     * @param source such as a file name, for messages
     * @throws InvalidConfiguration with everything that is wrong, without any token
     */
    static AccessTokens parse(String text, TokenFile.Purpose purpose, String source) {
        String key = purpose.key;
        List<Entry> entries = new ArrayList<>();
        List<ConfigProblem> problems = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            @Nullable String problem = add(entries, purpose.roles, line.strip().split("\\s+"));
            if (problem != null) {
                problems.add(new ConfigProblem(key, problem, "", source + ":" + number));
            }
        }
        if (entries.isEmpty() && problems.isEmpty()) {
            problems.add(new ConfigProblem(key, "must have at least one token", "", source));
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfiguration(problems);
        }
        return new AccessTokens(entries);
    }

    /** Adds the token of a line. Returns the problem, or null. */
    private static @Nullable String add(List<Entry> entries, List<Role> roles, String[] words) {
        Optional<Role> role =
                roles.stream().filter(it -> word(it).equals(words[0])).findAny();
        if (role.isEmpty() || words.length < 3 || (words.length > 3 && role.get() != Role.CALLER)) {
            return "must have lines of "
                    + roles.stream().map(AccessTokens::word).collect(Collectors.joining(" or "))
                    + ", a name, and a token";
        }
        if (!NAME.matcher(words[1]).matches()) {
            return "must have names of 1 to 64 letters, digits or -._@";
        }
        if (!isLegal(words[2])) {
            return "must have tokens of 32 to 256 letters, digits or -._~+/, such as `openssl rand -hex 32` makes";
        }
        List<String> deployments = List.of(words).subList(3, words.length);
        if (!deployments.stream().allMatch(AccessTokens::isDeployment)) {
            return "must have only names of deployments after a token, with spaces between them";
        }
        Visitor visitor = new Visitor(role.get(), words[1], Set.copyOf(deployments));
        byte[] hash = hash(words[2]);
        if (entries.stream().anyMatch(entry -> MessageDigest.isEqual(entry.hash(), hash))) {
            return "must have each token once";
        }
        if (entries.stream()
                        .filter(entry -> entry.visitor().toString().equals(visitor.toString()))
                        .count()
                == MOST_PER_NAME) {
            return "must have at most " + MOST_PER_NAME + " tokens for a name";
        }
        entries.add(new Entry(hash, visitor));
        return null;
    }

    private static boolean isDeployment(String name) {
        try {
            return new DeploymentId(name).name().equals(name);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String word(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /** Whether it could be a token. */
    public static boolean isLegal(String text) {
        return TOKEN.matcher(text).matches();
    }

    /** The holder of a token. All tokens are compared, so that the time taken reveals nothing. */
    Optional<Visitor> find(String token) {
        byte[] hash = hash(token);
        Optional<Visitor> found = Optional.empty();
        for (Entry entry : entries) {
            if (MessageDigest.isEqual(entry.hash(), hash)) {
                found = Optional.of(entry.visitor());
            }
        }
        return found;
    }

    private static byte[] hash(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
