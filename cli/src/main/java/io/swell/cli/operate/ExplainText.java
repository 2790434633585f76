package io.swell.cli.operate;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Decision;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** A deployment's decisions with reasons, oldest first, then the present one. */
final class ExplainText {

    private static final String NOW = "now                ";

    private ExplainText() {}

    static List<String> of(DeploymentView deployment, ZoneId zone) {
        List<String> lines = new ArrayList<>();
        for (Decision decision : deployment.decisions()) {
            lines.add(OrderText.time(decision.at(), zone) + "  " + decision.sentence());
        }
        lines.add(NOW + "  " + deployment.reason());
        lines.add("");
        lines.addAll(StatusText.ofAll(List.of(deployment), zone));
        return lines;
    }
}
