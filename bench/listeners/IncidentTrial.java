package io.swell.spring.listeners;

import io.swell.spring.listeners.IncidentRun.Result;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Plays the incidents of one broker, and judges Swell by the producers' clocks. {@code bench/run truth} reads its rows. */
record IncidentTrial(TestBroker broker, String brokerName) {

    static final int MOST_REPLICAS = 20;

    private static final double ALLOWED_PERCENT = 1;
    private static final double TOLERATED_POINTS = 5;

    /** More applications in one JVM would delay each other. */
    private static final int SIDE_BY_SIDE = 3;

    /** @param only names of incidents; empty for all */
    boolean run(List<String> only) throws Exception {
        List<Incident> incidents = Stream.of(Incident.values())
                .filter(each -> broker instanceof RabbitServer || each == Incident.OUTAGE)
                .filter(each -> only.isEmpty() || only.contains(each.word()))
                .toList();
        if (incidents.size() < only.size()) {
            throw new IllegalArgumentException(brokerName + " does not have all of these incidents: " + only);
        }
        boolean isRight = true;
        for (int first = 0; first < incidents.size(); first += SIDE_BY_SIDE) {
            isRight &= play(incidents.subList(first, Math.min(incidents.size(), first + SIDE_BY_SIDE)));
        }
        return isRight;
    }

    private boolean play(List<Incident> incidents) throws Exception {
        List<IncidentRun> runs = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Incident incident : incidents) {
                runs.add(new IncidentRun(broker, incident, true));
                if (incident.hasControl()) {
                    runs.add(new IncidentRun(broker, incident, false));
                }
            }
            Iterator<Future<Result>> results = runs.stream().map(run -> threads.submit(run::play)).toList().iterator();
            boolean isRight = true;
            for (Incident incident : incidents) {
                Result result = results.next().get();
                isRight &= print(incident, result, incident.hasControl() ? results.next().get().lost().size() : 0);
            }
            return isRight;
        } finally {
            threads.invokeAll(runs.stream().map(run -> Executors.callable(run::close)).toList());
            threads.shutdownNow();
        }
    }

    private boolean print(Incident incident, Result result, int lostByPlain) {
        double percent = 100.0 / incident.jobs();
        String mistake = mistake(incident, result, lostByPlain);
        System.out.println(String.join(
                "\t",
                "row",
                brokerName + "/" + incident.word(),
                String.format(Locale.ROOT, "%.1f %%", percent * result.late()),
                String.format(Locale.ROOT, "%.1f %%", percent * result.counted()),
                result.unmeasured().isEmpty() ? "measured" : "not measured",
                "" + result.lost().size(),
                incident.hasControl() ? "" + lostByPlain : "",
                "" + result.peak(),
                mistake));
        return mistake.isEmpty();
    }

    /** Empty if Swell is right. A lost job has missed its goal too. */
    private static String mistake(Incident incident, Result result, int lostByPlain) {
        double percent = 100.0 / incident.jobs();
        long missed = result.late() + result.lost().size();
        if (incident.mustMeetGoal() && percent * missed > ALLOWED_PERCENT) {
            return "goal";
        } else if (result.unmeasured().isEmpty() && percent * Math.abs(missed - result.counted()) > TOLERATED_POINTS) {
            return "count";
        } else if (incident == Incident.FULL_DATABASE) {
            return result.peak() < MOST_REPLICAS ? "" : "runs to max-replicas";
        } else if (result.lost().size() > lostByPlain) {
            return "loses jobs";
        }
        return result.lost().stream().anyMatch(job -> job > incident.jobs() * 2 / 3) ? "keeps losing jobs" : "";
    }
}
