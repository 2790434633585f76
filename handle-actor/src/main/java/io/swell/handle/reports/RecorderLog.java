package io.swell.handle.reports;

import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;

/** All log messages of the recorder. */
final class RecorderLog {

    private RecorderLog() {}

    static void began(Logger log, Path file) {
        log.info("Recording the load of this process. file={}", file);
    }

    static void cannotRecord(Logger log, Path file, IOException why) {
        log.error("Recording of load has ended. file={} why={}", file, why.toString());
    }
}
