package io.swell.node.providers;

import io.swell.node.NodeMain;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A JVM that runs {@link ProcessMain}. Its output goes where this one's does, also after this one has died. */
final class ChildProcess {

    private final Process process;
    private final Path causeFile;

    /** The configuration is larger than a pipe, so writing it takes until the JVM has started. */
    private CompletableFuture<?> writes = CompletableFuture.completedFuture(null);

    private ChildProcess(Process process, Path causeFile) {
        this.process = process;
        this.causeFile = causeFile;
    }

    static ChildProcess start(JavaCommand java, ProcessConfig config) throws IOException {
        OptionsFile options = OptionsFile.write(java.options());
        Path causeFile = Path.of(System.getProperty("java.io.tmpdir"), "swell-node-" + UUID.randomUUID());
        List<String> command = new ArrayList<>(java.words(options, ProcessMain.class));
        command.addAll(List.of(causeFile.toString(), options.path().toString()));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectInput(Redirect.PIPE);
        JavaCommand.OPTION_VARIABLES.forEach(builder.environment()::remove);
        builder.environment().remove(NodeMain.PLATFORM_CONFIG); // it would override the roles and ports of the child
        ChildProcess child;
        try {
            child = new ChildProcess(builder.start(), causeFile);
        } catch (IOException e) {
            options.delete();
            throw e;
        }
        var _ = child.process.onExit().thenRun(options::delete); // if it ends before its main method
        child.send(config.render());
        return child;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Only after it has ended. */
    int exitCode() {
        return process.exitValue();
    }

    /** Why it has ended. Can be read once. */
    String cause() {
        String code = "the process ended with exit code " + process.exitValue();
        try {
            String cause = Files.readString(causeFile);
            Files.delete(causeFile);
            return code + ": " + cause;
        } catch (IOException _) {
            return code + "; its output is in that of the controller's process";
        }
    }

    /** Lets it drain its replicas and end. */
    CompletableFuture<?> leave() {
        send("leave");
        return process.onExit();
    }

    /** Ends a node that is empty, by force if it hangs. */
    void end(Duration killDelay) {
        send("leave");
        CompletableFuture.delayedExecutor(killDelay.toSeconds(), TimeUnit.SECONDS)
                .execute(process::destroyForcibly);
    }

    /** For the process, this is the same as the death of its parent. */
    void abandon() {
        write(OutputStream::close);
    }

    private interface Write {
        void to(OutputStream in) throws IOException;
    }

    private void send(String line) {
        write(in -> {
            in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            in.flush();
        });
    }

    private synchronized void write(Write write) {
        Executor ownThread = task -> {
            Thread thread = new Thread(task, "swell-process-" + process.pid());
            thread.setDaemon(true);
            thread.start();
        };
        writes = writes.thenRunAsync(
                () -> {
                    try {
                        write.to(process.getOutputStream());
                    } catch (IOException _) {
                        // It has ended, which the next listing shows.
                    }
                },
                ownThread);
    }
}
