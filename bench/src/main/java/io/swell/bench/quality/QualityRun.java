package io.swell.bench.quality;

import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.quality.workload.PublicLoads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of Swell's policy {@code adaptive} in all cells of a matrix. It is configured for the SLO, but not tuned.
 *
 * @param report one variant for each cell, and the text for a terminal
 */
record QualityRun(BenchReport report, List<CellResult> results) {

    /** Default of {@code --shared}, relative to the folder of the project. Recordings are in {@code data} below it. */
    private static final Path SHARED = Path.of("..", "shared");

    static PublicLoads recorded(Call call) {
        Path shared = call.file("--shared")
                .orElseGet(() -> Path.of(System.getProperty("bench.root", "."))
                        .resolve(SHARED)
                        .normalize());
        return new PublicLoads(shared.resolve("data"));
    }

    /** Simulates all cells of the matrix. */
    static QualityRun of(Call call, PublicLoads recorded, Matrix matrix, CostBound bound) {
        SloDeployment own = new SloDeployment("adaptive");
        List<CellResult> results = MatrixRun.play(matrix, own, bound, System.err::println);
        BenchReport report = new BenchReport(call.name());
        recorded.missing().forEach(name -> report.line("SKIPPED: all cells of " + name + ": the recording is missing"));
        report.line(results.size() + " cells; policy " + own.policy() + ", configured for the goal but not tuned.");
        report.line("Cost ratios are medians over the cells in which both sides have at most 1 % late requests.")
                .line("");
        report.table(QualityTables.families(results).text()).line("");
        report.line("Lost: late where a tuned peer or fixed size is not, or over 1.15 × the best tuned peer's cost.")
                .line("");
        report.table(QualityTables.losses(results).text());
        results.forEach(result -> add(result, report.variant(result.cell().name())));
        return new QualityRun(report, results);
    }

    /** Adds the result of a cell to {@code json}: every contender with the figures of its run. */
    private static void add(CellResult result, Map<String, Object> json) {
        Cell cell = result.cell();
        json.put("workload", cell.workload());
        json.put("coldStartSeconds", cell.coldStartSeconds());
        json.put("slots", cell.slots());
        json.put("sloSeconds", cell.sloSeconds());
        json.put("seed", cell.seed());
        json.put("swell", score(result.own()));
        json.put("stock", rivals(result.stock()));
        json.put("tuned", rivals(result.tuned()));
        json.put("fixed", result.fixed().map(QualityRun::rival).orElse(Map.of()));
        result.bound().ifPresent(bound -> json.put("boundReplicaSeconds", bound));
        put(json, "bestTuned", result.bestTuned());
        put(json, "bestStock", result.bestStock());
        json.put("lost", result.isLost());
    }

    private static void put(Map<String, Object> json, String key, Optional<Rival> rival) {
        rival.ifPresent(best -> json.put(key, best.text()));
    }

    private static List<Object> rivals(List<Rival> rivals) {
        List<Object> json = new ArrayList<>();
        rivals.forEach(rival -> json.add(rival(rival)));
        return json;
    }

    private static Map<String, Object> rival(Rival rival) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", rival.name());
        json.put("setting", rival.setting());
        json.putAll(score(rival.score()));
        return json;
    }

    private static Map<String, Object> score(Score score) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("violationRate", score.late());
        json.put("replicaSeconds", score.cost());
        json.put("reversalsPerHour", score.reversalsPerHour());
        return json;
    }
}
