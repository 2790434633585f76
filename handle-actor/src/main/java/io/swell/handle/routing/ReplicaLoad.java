package io.swell.handle.routing;

import io.swell.handle.statistics.CallCounts;
import io.swell.handle.statistics.ReplicaScore;
import io.swell.shared.id.ReplicaId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The load of one replica, as one process knows it. All handles of the process share it, on several threads.
 *
 * <p>Slots are reserved before a request is sent, and released exactly once when it has ended. A replica may still be
 * full with requests of other processes; it then refuses the request, and this process pauses. Most replicas queue the
 * process and offer it a slot later; until then nothing is sent. Others are tried again after a time that doubles with
 * each further refusal. An answer that does not mention the queue ends the pause.
 *
 * <p>Requests also wait while as much is under way to the replica's process as may be.
 *
 * <p>Times are {@link System#nanoTime()}.
 */
public final class ReplicaLoad {

    /** Until room that no message announces is checked for again: 10 ms, which is as exact as Akka's timer. */
    static final long SHORTEST_PAUSE_NANOS = 10_000_000;

    /** For {@link KeyedChoice}: the hash of its id, and its recent calls with keys. */
    final long nameHash;

    final AtomicInteger keyedCalls = new AtomicInteger();

    private final ReplicaId replica;
    private final AtomicInteger reserved = new AtomicInteger();
    private final ReplicaScore score = new ReplicaScore();
    private volatile BooleanSupplier connectionHasRoom = () -> true;
    private volatile boolean reachable = true;
    private volatile boolean draining;
    private volatile boolean listed = true;
    private volatile boolean paused;
    private volatile long pauseEndNanos;
    private volatile int knownRank;
    /** Slots that the replica reserved for this process; usable during a pause. */
    private volatile int offered;

    /** Counts how calls end while a configuration is tried; null otherwise. */
    private volatile @Nullable CallCounts counts;

    private long pauseNanos;

    /** Handles with attempts that are parked for this replica. */
    private volatile Set<WaitingLine.Waiter> parked = Set.of();

    /** Until when the replica is not asked for a spare slot; null if it has never refused one. */
    private volatile @Nullable Long sparePauseEndNanos;

    public ReplicaLoad(ReplicaId replica) {
        this.replica = replica;
        this.nameHash = KeyedChoice.hash(replica.suffix());
    }

    public ReplicaId replica() {
        return replica;
    }

    /** Requests of this process at the replica. */
    public int reserved() {
        return reserved.get();
    }

    /** Whether a request may be sent now, with at most {@code max} of this process at once. */
    public boolean hasRoom(int max, long nowNanos) {
        return hasRoom(max, Integer.MIN_VALUE, nowNanos);
    }

    /** The same for a request of this rank. It is sent during a pause if the replica knows only of lower ones. */
    boolean hasRoom(int max, int rank, long nowNanos) {
        return couldHaveRoom(max) && (!isPaused(nowNanos) || rank > knownRank) && connectionHasRoom.getAsBoolean();
    }

    /** Sets the rank with which this process waits at the replica. Too low a one only costs another refusal. */
    void waitsWith(int rank) {
        knownRank = rank;
    }

    /** The same for a request that may use spare slots. It does not wait for an offer, since all slots may wait for it. */
    boolean hasSpareRoom(int max, long nowNanos) {
        Long pauseEnd = sparePauseEndNanos;
        return couldHaveRoom(max) && (pauseEnd == null || nowNanos - pauseEnd >= 0) && connectionHasRoom.getAsBoolean();
    }

    /** The replica refused a request that may use spare slots. */
    void refusedSpare(long nowNanos) {
        sparePauseEndNanos = nowNanos + SHORTEST_PAUSE_NANOS;
    }

    ReplicaScore score() {
        return score;
    }

    /** Sets what tells whether more may be sent to the replica's process; without it there is no limit. */
    public void sendWhile(BooleanSupplier hasRoom) {
        connectionHasRoom = hasRoom;
    }

    /** Reserves a slot unless {@code max} are taken. It must be released exactly once. */
    public boolean tryReserve(int max) {
        int taken = reserved.get();
        while (taken < max) {
            int seen = reserved.compareAndExchange(taken, taken + 1);
            if (seen == taken) {
                if (offered > 0) {
                    takeOffer();
                }
                return true;
            }
            taken = seen;
        }
        return false;
    }

    /** Sets where to count how calls end; null for nowhere. */
    public void countIn(@Nullable CallCounts book) {
        counts = book;
    }

    /** An attempt has ended. Attempts count, not calls, since retries would hide a bad configuration. */
    void ended(boolean hasFailed) {
        CallCounts book = counts;
        if (book != null) {
            book.count(hasFailed);
        }
    }

    public void release() {
        if (reserved.getAndDecrement() <= 0) {
            reserved.getAndIncrement();
            throw new IllegalStateException("replica " + replica + " has no slot to release");
        }
        wakeParked();
    }

    /** Wakes the handle once, when the replica may next have room. The end of a pause by time wakes none. */
    synchronized void wakeOnRoom(WaitingLine.Waiter handle) {
        Set<WaitingLine.Waiter> handles = parked.isEmpty() ? new HashSet<>() : parked;
        handles.add(handle);
        parked = handles;
    }

    private void wakeParked() {
        if (!parked.isEmpty()) {
            takeParked().forEach(WaitingLine.Waiter::wake);
        }
    }

    private synchronized Set<WaitingLine.Waiter> takeParked() {
        Set<WaitingLine.Waiter> handles = parked;
        parked = Set.of();
        return handles;
    }

    /**
     * The replica had no free slot. Ignored during a pause, since that request was sent before it.
     *
     * @param minNanos length of the first pause
     * @param maxNanos length of the longest pause
     */
    public synchronized void refused(long nowNanos, long minNanos, long maxNanos) {
        if (isPaused(nowNanos)) {
            return;
        }
        pauseNanos = pauseNanos == 0 ? minNanos : Math.min(maxNanos, 2 * pauseNanos);
        pauseEndNanos = nowNanos + pauseNanos;
        paused = true;
    }

    /**
     * The replica has queued this process.
     *
     * @param patienceNanos after which this process tries again, since an offer may be lost
     */
    public synchronized void standInLine(long nowNanos, long patienceNanos) {
        pauseEndNanos = nowNanos + patienceNanos;
        paused = true;
    }

    /** The replica reserved a slot for this process, which is no longer queued if no other process is. */
    public synchronized void offered(boolean othersWait) {
        if (!othersWait) {
            endPause();
        } else if (paused) {
            offered++;
        }
    }

    /** This process is not queued there: requests are sent at once. */
    public void leaveLine() {
        if (paused) {
            endPause();
        }
    }

    private synchronized void takeOffer() {
        offered = Math.max(0, offered - 1);
    }

    private synchronized void endPause() {
        pauseNanos = 0;
        paused = false;
        offered = 0;
        wakeParked();
    }

    /** The replica accepts no new requests any more. */
    public void drains() {
        draining = true;
    }

    /** Whether the controller lists the replica, so that it may get further requests. */
    public boolean isListed() {
        return listed;
    }

    public void setListed(boolean listed) {
        this.listed = listed;
    }

    public void setReachable(boolean reachable) {
        this.reachable = reachable;
        wakeParked();
    }

    boolean isReachable() {
        return reachable;
    }

    /** Whether it takes requests when it has room. */
    boolean isUsable() {
        return reachable && !draining;
    }

    /** Whether only a pause prevents requests. */
    boolean couldHaveRoom(int max) {
        return reserved.get() < max && isUsable();
    }

    boolean isPaused(long nowNanos) {
        return paused && offered == 0 && nowNanos - pauseEndNanos < 0;
    }

    /** When to check again whether a request may be sent. */
    long nextTryNanos(long nowNanos) {
        return isPaused(nowNanos) ? pauseEndNanos : nowNanos + SHORTEST_PAUSE_NANOS;
    }
}
