package io.swell.controller.load.chain;

import io.swell.controller.load.slots.UsualTime;
import io.swell.shared.load.EdgeUse;
import org.jspecify.annotations.Nullable;

/** The calls of one deployment to another, over all JVMs. Its means fade when they are read, so an edge without calls needs no visit. */
final class Edge {

    /** With fewer calls for each request, a queue is not passed on. That bounds the work for a caller of thousands. */
    private static final double NOTABLE_RATIO = 0.01;

    /** Reports of two JVMs may fall into different steps, so calls and requests of one step can differ by this factor. */
    private static final double SKEW = 3;

    final Stage caller;
    final Stage callee;
    private final long firstMicros;

    /** Since the last step. */
    private @Nullable EdgeUse news;

    /** Fades with the caller's requests, and so is kept while that is idle. */
    private final FadingSum calls = new FadingSum();

    /** These fade with time. */
    private final FadingSum recentCalls = new FadingSum();

    private final FadingSum latestCalls = new FadingSum();
    private final FadingSum ends = new FadingSum();
    private final FadingSum openSeconds = new FadingSum();

    /** Made while the caller had no request: by a timer, or for a request whose report is yet to come. */
    private long unexplainedCalls;

    private double waitedShare;
    private long calledMicros;

    Edge(Stage caller, Stage callee, long nowMicros) {
        this.firstMicros = nowMicros;
        this.caller = caller;
        this.callee = callee;
    }

    void take(EdgeUse use, long nowMicros) {
        news = news == null ? use : news.plus(use);
        calledMicros = nowMicros;
        recentCalls.add((double) use.calls(), recentAge(nowMicros));
    }

    private static double recentAge(long nowMicros) {
        return nowMicros / 1e6 / UsualTime.RECENT_SECONDS;
    }

    long newCalls() {
        return news == null ? 0 : news.calls();
    }

    /** Takes in the news, after the caller's step. Returns whether it still matters. */
    boolean step() {
        Flow flow = caller.flow;
        if (flow.hasRequests()) {
            calls.add((double) (newCalls() + unexplainedCalls), flow.requestAge());
        }
        unexplainedCalls = flow.hasRequests() ? 0 : news == null ? unexplainedCalls : newCalls();
        if (news != null) {
            callee.flow.calledByDeployment(news.calls());
            latestCalls.add((double) news.calls(), flow.age());
            ends.add((double) news.ends(), flow.age());
            openSeconds.add(news.openMicros() / 1e6, flow.age());
            waitedShare = Math.min(1, (double) news.waitedMicros() / Math.max(1, news.openMicros()));
        }
        boolean hadNews = news != null;
        news = null;
        return hadNews || unexplainedCalls > 0 || meanRatio() >= NOTABLE_RATIO;
    }

    private double meanRatio() {
        return calls.at(caller.flow.requestAge()) / Math.max(1, caller.flow.requests());
    }

    /** Calls for each request that the caller begins. Those of a timer do not rise with the requests, which the last seconds show. */
    double ratio() {
        Flow flow = caller.flow;
        double latest = flow.perSecond(latestCalls) / flow.begunRate();
        return meanRatio() > 1 && flow.endRate() > SKEW
                ? Math.min(meanRatio(), Math.max(1, SKEW * latest))
                : meanRatio();
    }

    /** That take this edge, if none takes it twice. */
    double shareOfRequests() {
        return Math.min(1, calls.at(caller.flow.requestAge()) / Math.max(1, caller.flow.requestsWithoutFailures()));
    }

    /** The open calls for which requests wait. Far more than those could have made must have been left behind. */
    double open() {
        double open = caller.flow.perSecond(openSeconds);
        return open > SKEW * Math.max(1, meanRatio()) * caller.flow.running() ? 0 : open;
    }

    /** Whether nearly all requests make this call, and may wait for it. */
    boolean isTakenByNearlyAll() {
        return shareOfRequests() >= Stage.NEARLY_ALL && caller.flow.perSecond(openSeconds) > 0.5;
    }

    /**
     * The {@link #open} calls that wait. An answer tells its wait exactly, but only at its end, and in a cycle that includes the caller's own queue. So
     * the callee's present waits count too, as far as these calls take longer than its usual time: they may go ahead of others.
     */
    double waiting() {
        double open = open();
        double beyondUsual = open - caller.flow.perSecond(ends) * callee.ownSeconds();
        return Math.max(
                callee.leadsToCycle() ? 0 : open * waitedShare, Math.min(open * callee.waitShare(), beyondUsual));
    }

    /** Calls per second, in about the last 20 s. */
    double rate(long nowMicros) {
        // The first report has the calls of about a second.
        double watched = -Math.expm1(recentAge(firstMicros - 1_000_000) - recentAge(nowMicros));
        return Math.round(100 * recentCalls.at(recentAge(nowMicros)) / (watched * UsualTime.RECENT_SECONDS)) / 100.0;
    }

    long calledMicros() {
        return calledMicros;
    }
}
