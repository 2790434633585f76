package io.swell.controller.saved.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileClaimTest {

    @TempDir
    private Path folder;

    /** Tries to take the claim in a process of its own, as other nodes do. */
    static final class OtherNode {
        public static void main(String[] args) {
            try (FileClaim claim = new FileClaim(Path.of(args[0]), "other")) {
                System.out.println(claim.take() + " " + claim.holder());
            }
        }
    }

    @Test
    void anotherProcessGetsItOnceTheFirstOneHasEnded() throws IOException {
        try (FileClaim claim = new FileClaim(folder.resolve("claim"), "first")) {
            assertThat(claim.take()).isTrue();
            assertThat(claim.holder()).isEqualTo("first");
            assertThat(claim.take()).isTrue();

            assertThat(inAnotherProcess()).isEqualTo("false first");
        }
        assertThat(inAnotherProcess()).isEqualTo("true other");
    }

    private String inAnotherProcess() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherNode.class.getName(),
                        folder.resolve("claim").toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            return String.valueOf(output.readLine());
        }
    }
}
