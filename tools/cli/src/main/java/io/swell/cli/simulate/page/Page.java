package io.swell.cli.simulate.page;

import io.swell.cli.simulate.report.ClusterReport;
import io.swell.cli.simulate.report.Report;
import io.swell.node.page.PlotLibrary;
import io.swell.shared.input.BadInput;
import io.swell.simulator.timeline.LoadTimeline;
import io.swell.simulator.timeline.RunTimeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Writes a report as one HTML file with tables and plots. It loads nothing from elsewhere, which its content security
 * policy enforces.
 */
public final class Page {

    private Page() {}

    /**
     * Writes the page of one deployment.
     *
     * @param runs of the report's outcomes, in their order
     * @throws BadInput if the file cannot be written
     */
    public static void write(Path file, Report report, LoadTimeline load, List<RunTimeline> runs) {
        PageTables tables = new PageTables(report, runs);
        String body = Template.ofResource("deployment.html")
                .fill(Map.of(
                        "heading", Html.escape(report.heading()),
                        "outcomes", tables.outcomes(),
                        "frontier", tables.frontier(),
                        "decisions", tables.decisions()));
        write(file, report.files().getFirst(), body, new PageData(report, load, runs).text(), "deployment.js");
    }

    /**
     * Writes the page of all deployments on their node pools.
     *
     * @param config gives the page its title
     * @throws BadInput if the file cannot be written
     */
    public static void write(Path file, Path config, ClusterReport report) {
        String body = Template.ofResource("fleets.html")
                .fill(Map.of(
                        "comparison", Html.table(report.comparison().toRows(), true),
                        "conclusions", Html.paragraphs(report.conclusions()),
                        "uses", Html.table(report.uses().toRows(), false),
                        "pools", Html.paragraphs(report.pools()),
                        "deployments", Html.table(report.deployments().toRows(), false)));
        write(file, config, body, report.nodesOverTime().toString(), "fleets.js");
    }

    /** @param script name of the resource that draws the data */
    private static void write(Path file, Path title, String body, String data, String script) {
        String text = Template.ofResource("page.html")
                .fill(Map.of(
                        "title", Html.escape(String.valueOf(title.getFileName())),
                        "body", body,
                        "style", PlotLibrary.style() + Template.resource("page.css"),
                        "data", Html.script(data),
                        "licence", Html.comment(PlotLibrary.licence()),
                        "library", PlotLibrary.script(),
                        "plots", Template.resource("plots.js"),
                        "script", Template.resource(script)));
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw BadInput.of("--html", "must be a file that can be written", e);
        }
    }
}
