package io.swell.cli.operate;

import io.swell.node.management.access.AccessTokens;
import io.swell.shared.input.BadInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the token with which a command identifies its user to a node. */
public final class OwnToken {

    private static final String VARIABLE = "SWELL_TOKEN";

    private OwnToken() {}

    /**
     * From the file, or else from {@code SWELL_TOKEN}; empty for none.
     *
     * @param file contains only the token, or is a node's token file, whose first token is used
     * @throws BadInput if it has none; the text is not shown
     */
    public static Optional<String> of(Optional<Path> file, Map<String, String> environment) {
        if (file.isEmpty()) {
            Optional<String> given = Optional.ofNullable(environment.get(VARIABLE))
                    .map(String::strip)
                    .filter(token -> !token.isEmpty());
            require(given.isEmpty() || AccessTokens.isLegal(given.get()), VARIABLE + " must be a token of a node");
            return given;
        }
        Optional<String> token = firstLine(file.get())
                .map(line -> line.replaceFirst(".*\\s", ""))
                .filter(AccessTokens::isLegal);
        require(token.isPresent(), "--token-file must have a token in its first line: " + file.get());
        return token;
    }

    private static Optional<String> firstLine(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .findFirst();
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new BadInput(List.of(problem));
        }
    }
}
