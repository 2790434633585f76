package io.swell.bench.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Records in files what each process has run, so that the checks need not ask Swell. A note survives {@code kill -9}. */
record Journal(Path folder) {

    enum Event {
        NODE_BEGAN,
        /** With the reason of Akka's shutdown. A JVM that crashes notes none. */
        NODE_ENDS,
        WEB_PORT,
        REPLICA,
        CALL,
        /** In the second link of the chain, with the number of the outer call. */
        NESTED_CALL,
        JOB_BEGAN,
        JOB_ENDED,
        /** With the time, as is the next. */
        RECEIVER_BEGAN,
        RECEIVER_ENDED,
        /** With the message's number and the time, as is the next. */
        MESSAGE_SENT,
        MESSAGE_GIVEN_UP,
        MESSAGE_BEGAN,
        MESSAGE_ENDED,
        /** Its actor has already had a later message. */
        MESSAGE_OVERTAKEN
    }

    record Note(long pid, String subject) {}

    void note(Event event, Object subject) {
        try {
            Files.writeString(
                    folder.resolve(event.name()),
                    ProcessHandle.current().pid() + " " + subject + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Oldest first. */
    List<Note> read(Event event) {
        Path file = folder.resolve(event.name());
        try (Stream<String> lines = Files.exists(file) ? Files.lines(file) : Stream.empty()) {
            return lines.map(line -> line.split(" ", 2))
                    .filter(words -> words.length == 2) // the last line may be half written
                    .map(words -> new Note(Long.parseLong(words[0]), words[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
