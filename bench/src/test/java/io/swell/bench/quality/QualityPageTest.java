package io.swell.bench.quality;

import static io.swell.bench.quality.SampleCell.cell;
import static io.swell.bench.quality.SampleCell.rival;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.MarkedPage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QualityPageTest {

    private static final CellResult MET = cell(1, 0.004, 90)
            .tuned(rival("knative", "0.7", 0.008, 100))
            .stock(rival("ray-serve", "", 0, 180))
            .fixed(7, 0.009, 120)
            .result();
    private static final CellResult LATE =
            cell(2, 0.02, 95).tuned(rival("knative", "0.7", 0.008, 100)).result();

    @Test
    void beginsWithTheMainFiguresAndTheSkippedRecordings(@TempDir Path folder) {
        List<CellResult> results = List.of(MET, LATE);
        MarkedPage page = MarkedPage.read(folder.resolve("page.md"), QualityPage.PARTS);

        List<String> lines = QualityPage.fill(page, results, false, List.of("bursty (b.csv)"))
                .lines();

        assertThat(String.join(" ", lines))
                .contains("Skipped because of missing recordings: bursty (b.csv).")
                .contains("in 2: a peer tuned for the cell")
                .contains("meets the goal in 1 of them (50 %)")
                .contains("0.90 × the best tuned peer, 0.50 × the best peer with default settings,"
                        + " and 0.75 × the best fixed size")
                .doesNotContain("Do not quote its figures");
        assertThat(lines)
                .anySatisfy(line -> assertThat(line).contains("a fixed size achieves it | 50.0 % |"))
                .contains("### sine");
    }

    @Test
    void drawnCellsHaveAPartOfTheirOwnOnThePage(@TempDir Path folder) {
        MarkedPage page = MarkedPage.read(folder.resolve("page.md"), QualityPage.DRAWN);

        List<String> lines = QualityPage.fillDrawn(page, List.of(MET, LATE), true, List.of("bursty (b.csv)"))
                .lines();

        assertThat(String.join(" ", lines))
                .contains("Do not quote its figures")
                .contains("Skipped because of missing recordings: bursty (b.csv).")
                .contains("meets the goal in 1 of them (50 %)");
        assertThat(lines)
                .startsWith("<!-- begin drawn -->")
                .anySatisfy(line -> assertThat(line).startsWith("| sine | 2 | 2 | 1 (50 %) | 0.90 |"));
    }
}
