package io.swell.cli.demo;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Options of the demo.
 *
 * @param seconds how long there is load, 1 to 86,400
 * @param handlesPerProcess 1 to 10,000
 * @param trace recorded workload; empty for the built-in one
 * @param columns of the trace, by the names that they replace
 * @param speed how many seconds of the trace pass in one, positive
 * @param json file for the summary
 * @param record file for recordings: this name with {@code .1}, {@code .2}, … for each process
 */
public record DemoOptions(
        int seconds,
        int handlesPerProcess,
        Optional<Path> trace,
        Map<String, String> columns,
        double speed,
        Optional<Path> json,
        Optional<Path> record) {

    /** The same with a table as trace. */
    DemoOptions withReplay(Path table) {
        return new DemoOptions(seconds, handlesPerProcess, Optional.of(table), Map.of(), 1, json, record);
    }

    /** The recording of one process; 0 for the first. */
    Optional<Path> recordOf(int part) {
        return record.map(file -> file.resolveSibling(file.getFileName() + "." + (part + 1)));
    }
}
