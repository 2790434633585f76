package io.swell.node.management.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.node.management.access.Visitor.Role;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.testsupport.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions; use WSL")
class TokenFileTest {

    private static final String ANNAS = "anna-0123456789abcdef0123456789abcdef";
    private static final String ANNAS_NEXT = "next-0123456789abcdef0123456789abcdef";
    private static final String BOARD = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODk+/w==";
    private static final Visitor ANNA = new Visitor(Role.OPERATOR, "anna");

    private final ManualClock clock = new ManualClock();

    @TempDir
    private Path folder;

    private Path file = Path.of("");

    @BeforeEach
    void setFile() {
        file = folder.resolve("tokens");
    }

    @Test
    void findsTheNameAndTheRoleOfAToken() throws Exception {
        write("# who may do what\n\n operator anna  " + ANNAS + "\nviewer\tboard " + BOARD + "\r\n");
        TokenFile tokens = open();

        assertThat(tokens.find(ANNAS)).contains(ANNA);
        assertThat(tokens.find(BOARD)).contains(new Visitor(Role.VIEWER, "board"));
        assertThat(tokens.find(ANNAS + "0")).isEmpty();
        assertThat(tokens.find("anna")).isEmpty();
        assertThat(tokens.find("")).isEmpty();
    }

    @Test
    void aTokenIsReplacedWithoutARestart() throws Exception {
        write("operator anna " + ANNAS);
        TokenFile tokens = open();

        write("operator anna " + ANNAS + "\noperator anna " + ANNAS_NEXT);
        assertThat(tokens.find(ANNAS_NEXT)).isEmpty();
        clock.advance(Duration.ofSeconds(1));
        assertThat(tokens.find(ANNAS_NEXT)).contains(ANNA);
        assertThat(tokens.find(ANNAS)).contains(ANNA);

        write("operator anna " + ANNAS_NEXT);
        clock.advance(Duration.ofSeconds(1));
        assertThat(tokens.find(ANNAS)).isEmpty();
        assertThat(tokens.find(ANNAS_NEXT)).contains(ANNA);
    }

    @Test
    void anInvalidOrMissingFileLeavesTheOldTokensValid() throws Exception {
        write("operator anna " + ANNAS);
        TokenFile tokens = open();

        for (String damaged : new String[] {"", "operator an"}) {
            write(damaged);
            clock.advance(Duration.ofSeconds(1));
            assertThat(tokens.find(ANNAS)).contains(ANNA);
        }
        Files.delete(file);
        clock.advance(Duration.ofSeconds(1));
        assertThat(tokens.find(ANNAS)).contains(ANNA);

        write("operator anna " + ANNAS_NEXT);
        clock.advance(Duration.ofSeconds(1));
        assertThat(tokens.find(ANNAS)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "admin anna " + ANNAS + ", 'must have lines of viewer or operator, a name, and a token'",
        "operator " + ANNAS + ", 'must have lines of viewer or operator, a name, and a token'",
        "operator anna smith " + ANNAS + ", 'must have lines of viewer or operator, a name, and a token'",
        "operator a;b " + ANNAS + ", 'must have names of 1 to 64 letters, digits or -._@'",
        "operator anna secret, 'must have tokens of 32 to 256 letters'",
        "operator anna " + ANNAS + ";, 'must have tokens of 32 to 256 letters'",
        "viewer board " + BOARD + ", must have each token once",
    })
    void reportsAnInvalidLineWithoutShowingItsToken(String line, String rule) throws Exception {
        write("viewer board " + BOARD + "\n" + line + "\nnonsense");

        assertThatThrownBy(this::open)
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageStartingWith("swell.management.token-file " + rule)
                .hasMessageContaining("(" + file + ":2)\n")
                .hasMessageEndingWith("(" + file + ":3)")
                .message()
                .doesNotContain("secret", ANNAS, BOARD);
    }

    @Test
    void aNameHasTwoTokensAtMost() throws Exception {
        write("operator anna " + ANNAS + "\noperator anna " + ANNAS_NEXT + "\noperator anna " + BOARD);

        assertThatThrownBy(this::open).hasMessageContaining("must have at most 2 tokens for a name (" + file + ":3)");
    }

    @Test
    void refusesAFileThatIsEmptyOrMissing() throws Exception {
        assertThatThrownBy(this::open)
                .hasMessage("swell.management.token-file must be a file that can be read, was: " + file);
        write("# nobody yet\n");
        assertThatThrownBy(this::open)
                .hasMessage("swell.management.token-file must have at least one token (" + file + ")");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"rw-r--r--", "rw----r--", "rw-rw----", "rw-----w-"})
    void refusesAFileThatOtherUsersCanReadOrWrite(String permissions) throws Exception {
        write("operator anna " + ANNAS);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));

        assertThatThrownBy(this::open)
                .hasMessage("swell.management.token-file must not be open to others; use chmod 600 " + file + ", was: "
                        + permissions);
    }

    private TokenFile open() {
        return TokenFile.open(file, clock.nanoSource());
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
