package io.swell.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.cli.demo.DemoSummary.DeploymentSummary;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoSummaryTest {

    private static final DemoSummary SUMMARY = new DemoSummary(
            60.25,
            3,
            60,
            new OutcomeCounts(3456, 3450, 4, 2, 0),
            183,
            12,
            7,
            3615,
            List.of(new DeploymentSummary("checkout", 2, 3, 1, 4, List.of("127.0.0.1:25521", "127.0.0.1:25522"))),
            List.of());

    @Test
    void writesExactlyTheDocumentedJson() {
        assertThat(SUMMARY.toJson()).isEqualTo("""
                        {
                          "seconds" : 60.25,
                          "processes" : 3,
                          "handles" : 60,
                          "sent" : 3456,
                          "completed" : 3450,
                          "rejected" : 4,
                          "expired" : 2,
                          "failed" : 0,
                          "controllerMessages" : 183,
                          "heartbeats" : 12,
                          "urgentReports" : 7,
                          "perHandleMessages" : 3615,
                          "deployments" : [ {
                            "name" : "checkout",
                            "scaleUps" : 2,
                            "scaleDowns" : 3,
                            "minRunning" : 1,
                            "maxRunning" : 4,
                            "hosts" : [ "127.0.0.1:25521", "127.0.0.1:25522" ]
                          } ],
                          "routers" : [ ]
                        }""");
    }

    @Test
    void printsRequestsMessagesDeploymentsAndScaleEvents() {
        ScaleEvent up = new ScaleEvent("checkout", 1_012_340, 1, 3, "8.1 ongoing want 2.7");
        ScaleEvent down = new ScaleEvent("checkout", 1_030_000, 3, 1, "quiet for 4 s");

        assertThat(String.join("\n", SummaryText.lines(SUMMARY)) + "\n\n"
                        + String.join("\n", SummaryText.events(List.of(up, down), 1_000_000)))
                .isEqualTo("""
                        deployment  ups  downs  fewest  most  ran on
                        checkout      2      3       1     4  :25521 :25522

                        Messages  3,456 sent = 3,450 completed + 4 rejected + 2 expired + 0 failed
                        Reports   Each JVM combines its senders' load, so the controller got 183
                                  reports. One a second from each of the 60 senders would be 3,615.

                        Scale events
                         +12.3 s  checkout 1 → 3  8.1 ongoing want 2.7
                         +30.0 s  checkout 3 → 1  quiet for 4 s""");
    }

    @Test
    void shortensALongListOfEvents() {
        ScaleEvent event = new ScaleEvent("a", 0, 1, 2, "why");

        List<String> lines = SummaryText.events(Collections.nCopies(50, event), 0);

        assertThat(lines).endsWith("  … and 10 more");
        assertThat(lines.stream().filter(line -> line.contains("a 1 → 2"))).hasSize(40);
        assertThat(SummaryText.events(List.of(), 0)).endsWith("No scale events");
    }
}
