package io.swell.cli.table;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.shared.input.InputFiles;
import io.swell.shared.recording.RecordingReader;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RequestLimit;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads load from files or pipes, compressed with gzip or not: one table, or several recordings. */
public final class TraceFiles {

    private TraceFiles() {}

    /**
     * All requests.
     *
     * @param files one at least; each is opened once
     * @param random for values that the files do not have
     * @param warnings receives sentences about incomplete recordings and ambiguous values
     * @throws BadInput naming file, place, rule and value where something is wrong
     */
    public static LoadedTrace read(
            List<Path> files, TraceOptions options, RandomGenerator random, Consumer<String> warnings) {
        RequestLimit limit = RequestLimit.ofProcess();
        RecordingFiles recordings = new RecordingFiles(options.deployment(), warnings);
        for (Path file : files) {
            try (InputStream bytes = InputFiles.open(file)) {
                if (RecordingReader.isRecording(bytes)) {
                    recordings.read(file, bytes);
                } else if (files.size() == 1) {
                    return new TraceReader(file.toString(), options, limit, random, warnings).read(bytes);
                } else {
                    throw BadInput.of("--trace", "must be one table, or nothing but recordings", files);
                }
            } catch (UncheckedIOException e) {
                throw unreadable(file, e.getCause());
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        return recordings.trace(options.service(), limit, random);
    }

    /** The deployments that have requests in these recordings; empty if a file is none, or is a pipe, which can be read only once. */
    public static Optional<Set<DeploymentId>> recorded(List<Path> files, Consumer<String> warnings) {
        RecordingFiles recordings = new RecordingFiles(new DeploymentId("any"), warnings);
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                return Optional.empty();
            }
            try (InputStream bytes = InputFiles.open(file)) {
                if (!RecordingReader.isRecording(bytes)) {
                    return Optional.empty();
                }
                recordings.read(file, bytes);
            } catch (UncheckedIOException e) {
                throw unreadable(file, e.getCause());
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        }
        return Optional.of(recordings.requested());
    }

    private static BadInput unreadable(Path file, @Nullable IOException cause) {
        return switch (cause) {
            case EOFException _, ZipException _ ->
                BadInput.of(file.toString(), "must be complete and valid gzip", "damaged or cut off");
            case CharacterCodingException _ ->
                BadInput.of(file.toString(), "must be text in UTF-8, such as Excel's \"CSV UTF-8\"", "other bytes");
            case null, default ->
                BadInput.of(file.toString(), "must be a file that can be read", String.valueOf(cause));
        };
    }
}
