package io.swell.controller.fleet.routes;

import akka.actor.typed.ActorRef;
import io.swell.controller.fleet.routes.PartBuilder.Part;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The routes of one process: which deployments it asks for, which lists it must still receive, and which updates it has
 * not acknowledged. Two bits are kept for each process and deployment.
 *
 * <p>Updates are numbered. Those that are not acknowledged in time are sent again unchanged, so that it does not matter
 * which copy arrives. A process receives everything again only if it has lost acknowledged updates, or makes no
 * progress.
 */
final class ProcessRoutes {

    /** Most bytes of lists under way to one process: enough for one acknowledgement per second. */
    static final int WINDOW_BYTES = 512 * 1_024;

    /** Most bytes of changes in addition. They do not wait for lists, but stop if the process acknowledges nothing. */
    static final int WINDOW_WITH_CHANGES_BYTES = WINDOW_BYTES + 256 * 1_024;

    /** Most bytes that are sent again at once; the rest follows when these are acknowledged. */
    static final int RESEND_BYTES = 256 * 1_024;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    private static final int RESENDS_BEFORE_STARTING_OVER = 3;
    /** Speed of a slow connection. */
    private static final long BYTES_PER_MILLI = 500;

    private final ActorRef<DirectoryCommand> directory;
    private final BitSet interests = new BitSet();
    private final BitSet owed = new BitSet();
    private final ArrayDeque<Sent> unacknowledged = new ArrayDeque<>();
    private boolean startOver = true;
    private boolean resendDue;
    private boolean queued;
    private int resends;
    private int bytesUnderWay;
    private long version;
    private long held;
    private long progressMicros = LONG_AGO;
    private long lostBeforeMicros = LONG_AGO;
    private long lastReport;

    private record Sent(RoutingUpdate update, int bytes, long sentMicros) {}

    ProcessRoutes(ActorRef<DirectoryCommand> directory) {
        this.directory = directory;
    }

    ActorRef<DirectoryCommand> directory() {
        return directory;
    }

    /** Returns whether that changed. */
    boolean beginInterest(int deployment) {
        boolean news = !interests.get(deployment);
        interests.set(deployment);
        owed.set(deployment, news || owed.get(deployment));
        return news;
    }

    /** Returns whether the process was interested. */
    boolean endInterest(int deployment) {
        boolean had = interests.get(deployment);
        interests.clear(deployment);
        owed.clear(deployment);
        return had;
    }

    BitSet interests() {
        return interests;
    }

    /** The deployments of {@code changed} whose lists the process has. It receives the others as complete lists. */
    void retainKnown(BitSet changed) {
        changed.and(interests);
        changed.andNot(owed);
    }

    /** The process must receive the complete lists of these deployments. */
    void owe(BitSet deployments) {
        owed.or(deployments);
    }

    /** The next deployment, from this number on, whose list the process must receive; -1 for none. */
    int nextOwed(int from) {
        return owed.nextSetBit(from);
    }

    /** The list is part of the present update. */
    void paid(int deployment) {
        owed.clear(deployment);
    }

    boolean isOwedMore() {
        return !owed.isEmpty();
    }

    boolean mayBeSentLists() {
        return bytesUnderWay < WINDOW_BYTES;
    }

    boolean mayBeSentChanges(int bytes) {
        return bytesUnderWay + bytes <= WINDOW_WITH_CHANGES_BYTES;
    }

    /** Whether it waits in the routing book's queue for lists. */
    boolean isQueued() {
        return queued;
    }

    void setQueued(boolean inLine) {
        queued = inLine;
    }

    /** Bytes that may still be under way, without overdue ones. */
    int bytesUnderWay(long nowMicros, long patienceMicros) {
        Sent oldest = unacknowledged.peek();
        return oldest == null || nowMicros - oldest.sentMicros() > 2 * patience(patienceMicros) ? 0 : bytesUnderWay;
    }

    /**
     * Takes in an acknowledgement. If updates are missing they may still be under way: the time to wait for them grows
     * with their size and with each repetition.
     *
     * @param report a number that grows from report to report
     */
    void holds(boolean sameTerm, long heldVersion, long report, long nowMicros, long patienceMicros) {
        if (report < lastReport) {
            return; // a later report arrived before this one
        }
        lastReport = report;
        long now = sameTerm ? heldVersion : 0;
        long waitedMicros = nowMicros - Math.max(progressMicros, oldestSentMicros());
        if (now > held) {
            acknowledged(now, nowMicros);
        } else if (version > 0 && waitedMicros > patience(patienceMicros)) {
            if (now < held || resends >= RESENDS_BEFORE_STARTING_OVER) {
                startOver(nowMicros);
            } else if (!unacknowledged.isEmpty()) {
                resendDue = true;
            }
        }
    }

    private void acknowledged(long heldVersion, long nowMicros) {
        held = heldVersion;
        progressMicros = nowMicros;
        resends = 0;
        while (!unacknowledged.isEmpty() && unacknowledged.peek().update().version() <= heldVersion) {
            bytesUnderWay -= unacknowledged.remove().bytes();
        }
        resendDue = !unacknowledged.isEmpty() && oldestSentMicros() < lostBeforeMicros;
    }

    private void startOver(long nowMicros) {
        unacknowledged.clear();
        bytesUnderWay = 0;
        resendDue = false;
        resends = 0;
        held = 0;
        progressMicros = nowMicros;
        startOver = true;
        owed.or(interests);
    }

    boolean isResendDue() {
        return resendDue;
    }

    /**
     * Repeats the first updates that are not acknowledged. A process that misses one update drops the following ones,
     * so all of them count as lost.
     */
    List<RoutingUpdate> resend(long nowMicros) {
        resendDue = false;
        resends++;
        lostBeforeMicros = nowMicros;
        List<RoutingUpdate> again = new ArrayList<>();
        ArrayDeque<Sent> first = new ArrayDeque<>();
        int bytes = 0;
        while (!unacknowledged.isEmpty()
                && (bytes == 0 || bytes + unacknowledged.peek().bytes() <= RESEND_BYTES)) {
            Sent sent = unacknowledged.remove();
            bytes += sent.bytes();
            first.push(new Sent(sent.update(), sent.bytes(), nowMicros));
            again.add(sent.update());
        }
        first.forEach(unacknowledged::addFirst);
        return again;
    }

    /** Makes the part the next update, and counts it as sent. */
    RoutingUpdate send(Part part, Term term, long nowMicros) {
        RoutingUpdate update = new RoutingUpdate(term, ++version, startOver, part.parents(), part.pieces());
        startOver = false;
        unacknowledged.add(new Sent(update, part.bytes(), nowMicros));
        bytesUnderWay += part.bytes();
        return update;
    }

    private long oldestSentMicros() {
        Sent oldest = unacknowledged.peek();
        return oldest == null ? LONG_AGO : oldest.sentMicros();
    }

    private long patience(long patienceMicros) {
        return (patienceMicros << resends) + 1_000L * bytesUnderWay / BYTES_PER_MILLI;
    }
}
