package io.swell.handle.replicas;

import io.swell.handle.statistics.CallCounts;
import io.swell.handle.statistics.ReplicaScore;
import io.swell.shared.balancing.Destination;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.probes.NodeState;
import io.swell.shared.probes.NodeTraffic;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.runs.ReplicaPace;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests that this process has sent to one replica and that still use its slots. All handles of the process share it, on
 * several threads.
 *
 * <p>Slots are reserved before a request is sent, and released exactly once when it has ended. A replica may still be
 * full with requests of other processes; it then refuses the request, and this process {@linkplain ReplicaPause pauses}.
 *
 * <p>Each message of a run counts. Once an actor has told its pace, its {@link Window} takes the place of the slots.
 *
 * <p>Requests also wait while as much is under way to the replica's process as may be.
 *
 * <p>Times are {@link System#nanoTime()}.
 */
public final class ReplicaLoad {

    /** The {@link #share} of an actor that has had none. */
    public static final int NO_SHARE_YET = -1;

    /** For {@link KeyedChoice}: the hash of its id, and its recent calls with keys. */
    final long nameHash;

    final AtomicInteger keyedCalls = new AtomicInteger();

    /** For {@code SuspectShares}: how many messages the process must have sent before it gets another. */
    public final AtomicLong nextShare = new AtomicLong();

    /** The same: how many it had sent before the last one for this replica. */
    public volatile long sentBeforeLast;

    /** For {@code EvenShares}, which writes both: how many more messages it may get, and whether it has left its last share untaken. */
    public volatile int share = NO_SHARE_YET;

    public boolean isPassedOver;

    private final AtomicLong askedInPeriod = new AtomicLong(Long.MIN_VALUE);
    private final ReplicaId replica;
    private final String node;
    private final boolean isHere;
    private final AtomicInteger reserved = new AtomicInteger();
    private final ReplicaScore score = new ReplicaScore();
    private final ReplicaPause pause = new ReplicaPause();
    private volatile BooleanSupplier connectionHasRoom = () -> true;
    private volatile NodeState nodeState = NodeState.REACHABLE;
    private volatile Window window = Window.UNKNOWN;
    private volatile long chosenNanos = Long.MIN_VALUE;
    private volatile boolean isPulling;
    private volatile boolean hasCollapsed;
    private volatile boolean draining;
    private volatile boolean ended;
    private volatile boolean listed = true;

    /** Null for a replica in this process. */
    private volatile @Nullable NodeTraffic traffic;

    private volatile Destination destination = new NodeLoads().newReplicaOn("");

    /** Counts how calls end while a configuration is tried; null otherwise. */
    private volatile @Nullable CallCounts counts;

    /** Handles with attempts that are parked for this replica. */
    private volatile Set<WaitingLine.Waiter> parked = Set.of();

    /** Of a replica in this process. */
    public ReplicaLoad(ReplicaId replica) {
        this(replica, "", true);
    }

    /** @param node the same for all replicas of one JVM */
    public ReplicaLoad(ReplicaId replica, String node, boolean isHere) {
        this.isHere = isHere;
        this.node = node;
        this.replica = replica;
        this.nameHash = KeyedChoice.hash(replica.suffix());
    }

    public ReplicaId replica() {
        return replica;
    }

    /** Whether it runs in this process. */
    public boolean isHere() {
        return isHere;
    }

    public String node() {
        return node;
    }

    /** Requests of this process at the replica. */
    public int reserved() {
        return reserved.get();
    }

    /** Whether a request may be sent now, with at most {@code max} of this process at once. */
    public boolean hasRoom(int max, long nowNanos) {
        return hasRoom(max, Integer.MIN_VALUE, nowNanos);
    }

    /** The same for a request of this rank. */
    public boolean hasRoom(int max, int rank, long nowNanos) {
        return couldHaveRoom(max) && !pause.holds(rank, nowNanos) && connectionHasRoom.getAsBoolean();
    }

    /** The same for a request that may use spare slots. */
    public boolean hasSpareRoom(int max, long nowNanos) {
        return reserved.get() < max && isUsable() && !pause.holdsSpare(nowNanos) && connectionHasRoom.getAsBoolean();
    }

    /** A pause is ended only by {@link #offered} and {@link #leaveLine}, which wake the handles that wait for this replica. */
    public ReplicaPause pause() {
        return pause;
    }

    public Window window() {
        return window;
    }

    /** Sets whether it is an actor of this process that comes for its next message as soon as it is free. Nothing is sent ahead to it then. */
    public void setPulling(boolean is) {
        isPulling = is;
    }

    public boolean isPulling() {
        return isPulling;
    }

    /** The messages that this process may have open at it. */
    public int limit(int slots) {
        Window present = window;
        return Math.min(
                present.limit(slots), isPulling ? Math.max(1, present.pace().lanes()) : Integer.MAX_VALUE);
    }

    /** Its actor has told its pace between answers. */
    public void paced(ReplicaPace pace) {
        use(window.with(pace));
    }

    /** With the answer for so many messages, which are still reserved. */
    public void paced(ReplicaPace pace, long tripNanos, int messages) {
        use(window.with(pace, tripNanos, messages, reserved.get()));
    }

    public void hasGivenBack() {
        use(window.restarted());
    }

    private void use(Window newer) {
        boolean wasFull = !takesMessages();
        window = newer;
        if (wasFull && takesMessages()) {
            pause.end();
        }
        wakeParked();
    }

    public boolean takesMessages() {
        return window.pace().state().takesMessages();
    }

    /** Of an actor. Until it has told its pace, its first message may occupy it. */
    public boolean isOccupied() {
        return window.pace().occupied() || (reserved.get() > 0 && window.size() == 0 && !window.isKnown());
    }

    public boolean lacksHeap() {
        return window.pace().state() == ServingState.WITHOUT_HEAP;
    }

    public boolean isStuckInStash() {
        return window.pace().stuckInStash();
    }

    /** True for only one of the handles that ask in this period. */
    public boolean isFirstToAskIn(long period) {
        return askedInPeriod.getAndSet(period) != period;
    }

    public void setCollapsed(boolean isFarQuickerThanOthers) {
        hasCollapsed = isFarQuickerThanOthers;
    }

    public boolean isSuspect() {
        return hasCollapsed || window.pace().state() == ServingState.SUSPECT;
    }

    /** How long a message would wait behind those of this process. */
    public long waitNanos() {
        return window.waitNanos(reserved.get());
    }

    /** When its actor was last chosen; {@link Long#MIN_VALUE} before the first. */
    public long chosenNanos() {
        return chosenNanos;
    }

    public void setChosenNanos(long nanos) {
        chosenNanos = nanos;
    }

    public ReplicaScore score() {
        return score;
    }

    /** Sets what tells whether more may be sent to the replica's process; without it there is no limit. */
    public void sendWhile(BooleanSupplier hasRoom) {
        connectionHasRoom = hasRoom;
    }

    /** Sets where the calls at its node are counted. To be called before its first call. */
    public void countAt(NodeTraffic ofNode) {
        traffic = ofNode;
    }

    /** Sets where the load of its node is kept. To be called before its first call. */
    public void balanceBy(NodeLoads ofProcess) {
        destination = ofProcess.newReplicaOn(node);
    }

    public Destination destination() {
        return destination;
    }

    /** The replica has sent a message, so its node needs no probe. */
    public void answered() {
        NodeTraffic ofNode = traffic;
        if (ofNode != null) {
            ofNode.answered();
        }
    }

    /** Reserves a slot unless {@code max} are taken. It must be released exactly once. */
    public boolean tryReserve(int max) {
        int taken = reserved.get();
        while (taken < limit(max)) {
            int seen = reserved.compareAndExchange(taken, taken + 1);
            if (seen == taken) {
                pause.sending();
                countCall();
                return true;
            }
            taken = seen;
        }
        return false;
    }

    /** Reserves a slot for a request that the replica already has, or must take. That may exceed the limit. */
    public void reserveAgain(int messages) {
        reserved.addAndGet(messages);
        countCall();
    }

    /** A run that has its reservation has gained or lost messages. */
    public void resize(int more) {
        reserved.addAndGet(more);
    }

    private void countCall() {
        destination.sent();
        NodeTraffic ofNode = traffic;
        if (ofNode != null) {
            ofNode.callBegins();
        }
    }

    /** Sets where to count how calls end; null for nowhere. */
    public void countIn(@Nullable CallCounts book) {
        counts = book;
    }

    /** An attempt has ended. Attempts count, not calls, since retries would hide a bad configuration. */
    public void ended(boolean hasFailed, int requests) {
        CallCounts book = counts;
        if (book != null) {
            book.count(hasFailed, requests);
        }
    }

    /** An attempt that had ended as answered has failed after all. */
    public void streamFailed() {
        CallCounts book = counts;
        if (book != null) {
            book.failedLater();
        }
    }

    public void release() {
        release(1);
    }

    public void release(int messages) {
        if (reserved.addAndGet(-messages) < 0) {
            reserved.addAndGet(messages);
            throw new IllegalStateException("replica " + replica + " has no slot to release");
        }
        destination.ended();
        NodeTraffic ofNode = traffic;
        if (ofNode != null) {
            ofNode.callEnds();
        }
        wakeParked();
    }

    /** Wakes the handle once, when the replica may next have room. The end of a pause by time wakes none. */
    public synchronized void wakeOnRoom(WaitingLine.Waiter handle) {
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

    /** The replica reserved a slot for this process, which is no longer queued if no other process is. */
    public void offered(boolean othersWait) {
        if (othersWait) {
            pause.offered();
        } else {
            pause.end();
            wakeParked();
        }
    }

    /** This process is not queued there: requests are sent immediately. */
    public void leaveLine() {
        if (pause.end()) {
            wakeParked();
        }
    }

    /** The replica accepts no new requests any more. */
    public void drains() {
        draining = true;
    }

    /** It has drained, so that even a forced message is refused. */
    public void ends() {
        ended = true;
    }

    public boolean hasEnded() {
        return ended;
    }

    public boolean isConnectionFree() {
        return connectionHasRoom.getAsBoolean();
    }

    /** Whether the controller lists the replica, so that it may get further requests. */
    public boolean isListed() {
        return listed;
    }

    public void setListed(boolean listed) {
        this.listed = listed;
    }

    /** Sets whether its code is still slow, since it is new in its JVM. */
    public void setWarming(boolean isWarming) {
        score.setWarming(isWarming);
    }

    public boolean isWarming() {
        return score.slowStart() != null;
    }

    public void setNodeState(NodeState state) {
        nodeState = state;
        wakeParked();
    }

    /** Whether its calls may still be answered. That includes a node that is silent for a moment. */
    public boolean isReachable() {
        return !nodeState.isLost();
    }

    /** See {@link NodeState#DEAD}. */
    public boolean isDead() {
        return nodeState == NodeState.DEAD;
    }

    /** Whether it takes requests when it has room. */
    public boolean isUsable() {
        return nodeState == NodeState.REACHABLE && !draining;
    }

    /** Whether only a pause prevents requests. */
    public boolean couldHaveRoom(int max) {
        return reserved.get() < limit(max) && isUsable();
    }
}
