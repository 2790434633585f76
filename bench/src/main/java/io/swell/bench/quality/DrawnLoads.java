package io.swell.bench.quality;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.MarkedPage;
import io.swell.bench.quality.workload.PublicLoads;
import java.util.Optional;

/**
 * The same comparison as {@link DecisionQuality}, with randomly drawn cells. It reveals constants of Swell that suit
 * only the cells of that bench.
 */
public final class DrawnLoads implements Bench {

    private static final int LOADS = 400;
    private static final int LOADS_QUICK = 40;

    @Override
    public String question() {
        return "how good are they under random loads not used for tuning? --markdown FILE; --first N draws others";
    }

    @Override
    public BenchReport run(Call call) {
        Optional<MarkedPage> page = call.file("--markdown").map(file -> MarkedPage.read(file, QualityPage.DRAWN));
        PublicLoads recorded = QualityRun.recorded(call);
        Matrix matrix =
                new DrawnMatrix(recorded.present()).of(call.number("--first", 1), call.quick() ? LOADS_QUICK : LOADS);
        QualityRun run = QualityRun.of(call, recorded, matrix, CostBound.UNKNOWN);
        page.map(document -> QualityPage.fillDrawn(document, run.results(), call.quick(), recorded.missing()))
                .ifPresent(run.report()::page);
        return run.report();
    }
}
