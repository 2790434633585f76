package io.swell.bench.quality;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.MarkedPage;
import io.swell.bench.quality.workload.PublicLoads;
import java.util.Optional;

/** Compares one untuned configuration of Swell with peers that are tuned for each cell, in the simulator. */
public final class DecisionQuality implements Bench {

    @Override
    public String question() {
        return "how good are the decisions? cost and late requests versus tuned peers, simulated; --markdown FILE";
    }

    @Override
    public BenchReport run(Call call) {
        Optional<MarkedPage> page = call.file("--markdown").map(file -> MarkedPage.read(file, QualityPage.PARTS));
        PublicLoads recorded = QualityRun.recorded(call);
        Matrix matrix = call.quick() ? Matrix.quick(recorded.present()) : Matrix.full(recorded.present());
        QualityRun run = QualityRun.of(call, recorded, matrix, CostBound.PROVED);
        run.report()
                .line("")
                .table(QualityTables.headline(CellSummary.of(run.results())).text());
        page.map(document -> QualityPage.fill(document, run.results(), call.quick(), recorded.missing()))
                .ifPresent(run.report()::page);
        return run.report();
    }
}
