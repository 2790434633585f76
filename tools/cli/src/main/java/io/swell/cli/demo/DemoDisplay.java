package io.swell.cli.demo;

import java.io.PrintStream;
import java.util.Map;

/** Shows the progress of a run. */
interface DemoDisplay extends AutoCloseable {

    /** Set by the launcher if standard output is a terminal: its width. */
    String COLUMNS = "SWELL_TERMINAL_COLUMNS";

    void show(DemoView view);

    /** Whether all scale events stay in the output; otherwise the summary lists them. */
    boolean keepsEvents();

    /** Restores the terminal. Nothing is shown afterwards. */
    @Override
    void close();

    /** Redraws a table if the terminal supports it, otherwise prints lines. */
    static DemoDisplay open(PrintStream out, Map<String, String> environment) {
        String columns = environment.getOrDefault(COLUMNS, "");
        if (!columns.matches("[1-9]\\d{0,4}") || "dumb".equals(environment.get("TERM"))) {
            return new PlainDisplay(out);
        }
        boolean colour = environment.getOrDefault("NO_COLOR", "").isEmpty();
        LiveTable table = new LiveTable(out, Integer.parseInt(columns), colour);
        // Ctrl-C ends the JVM without closing the display
        Runtime.getRuntime().addShutdownHook(new Thread(table::close, "restore-terminal"));
        return table;
    }
}
