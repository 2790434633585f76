package io.swell.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Sends the output of a JVM's tests to a file, and prints that of a test that fails. */
public final class TestLogs implements TestExecutionListener {

    private static final int MOST_PRINTED_BYTES = 100_000;

    /** JUnit loads this as a service. Tests that are chosen by name print as they run. */
    public static final class Registration implements LauncherSessionListener {

        /** One for the JVM, since some loggers keep the stream that they have found first. */
        private static final Optional<TestLogs> LOGS = Optional.ofNullable(System.getProperty("tests.logs"))
                .filter(folder -> System.getProperty("test") == null && System.getProperty("it.test") == null)
                .map(folder ->
                        new TestLogs(Path.of(folder, ProcessHandle.current().pid() + ".log")));

        @Override
        public void launcherSessionOpened(LauncherSession session) {
            LOGS.ifPresent(session.getLauncher()::registerTestExecutionListeners);
        }
    }

    private final Path file;
    private final PrintStream log;
    private PrintStream console = System.out;

    /** Where the previous test ended, since JUnit calls a test's constructor before it announces the test. */
    private long firstByte;

    TestLogs(Path file) {
        this.file = file;
        try {
            Files.createDirectories(file.getParent());
            this.log = new PrintStream(file.toFile(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (!System.out.equals(log)) {
            console = System.out;
        }
        System.setOut(log);
        System.setErr(log);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            console.printf("The log of %s, from %s:%n%s%n", test.getDisplayName(), file, latestOutput());
        }
        log.println("^^^ " + result.getStatus() + " " + test.getUniqueId());
        firstByte = file.toFile().length();
    }

    private String latestOutput() {
        try (RandomAccessFile written = new RandomAccessFile(file.toFile(), "r")) {
            long end = written.length();
            byte[] latest = new byte[(int) Math.min(MOST_PRINTED_BYTES, end - firstByte)];
            written.seek(end - latest.length);
            written.readFully(latest);
            return new String(latest, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
