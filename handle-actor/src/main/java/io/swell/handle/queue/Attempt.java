package io.swell.handle.queue;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.transport.Passage;
import org.jspecify.annotations.Nullable;

/**
 * One try to have a {@link Call} answered. It takes one slot of one replica. Only {@link OpenAttempts} changes its stage,
 * since queue, slots and meter must change with it.
 *
 * <pre>
 *            sentTo          keepsSlot
 * WAITING ───────────► SENT ───────────► STREAMING or ORPHANED
 *    │    ◄─────────────┤                        │
 *    │     waitsAgain   │                        │  ended
 *    └──────────────────┴────────────────────────┴─────────► ENDED
 * </pre>
 */
public final class Attempt {

    public enum Stage {
        /** In the {@link CallQueue}. */
        WAITING,
        /** Its caller waits. It has a slot, unless its replica has set it aside. */
        SENT,
        /** The caller has a response whose streams keep the slot. */
        STREAMING,
        /** It has a slot, but its caller has given up or another attempt has answered. */
        ORPHANED,
        ENDED
    }

    /** What happens at its due time. */
    public enum Due {
        /** It no longer waits for the replica of its key. */
        ANY_REPLICA,
        HEDGE,
        DEADLINE,
        /** The replica is told that no caller waits for an answer, and replies if it does not have the request. */
        REMINDER
    }

    private final Call call;
    private final @Nullable Attempt earlier;

    /** Its places in the handle's two collections. Only those can read or change them. */
    public final DueTimes.Entry dueEntry = new DueTimes.Entry();

    final Lanes.Links links = new Lanes.Links();

    private Stage stage = Stage.WAITING;
    private long id;
    private long sentNanos;
    private boolean isDeferred;
    private boolean neverBegan;
    private boolean isSetAside;
    private boolean isForced;
    private long afterId;
    private long ownNanos;
    private int encodedBytes;
    private @Nullable ReplicaLoad replica;
    private RequestOutcome.@Nullable Failure failure;
    private @Nullable RequestOutcome outcome;
    private @Nullable RequestOutcome decline;

    /** Null for a replica in this process. */
    private @Nullable Passage passage;

    private boolean wasAsked;
    private int looksUnderWay;
    private int losses;

    Attempt(Call call, @Nullable Attempt earlier) {
        this.call = call;
        this.earlier = earlier;
    }

    public Call call() {
        return call;
    }

    /** The attempt of the same call before this one. */
    public @Nullable Attempt earlier() {
        return earlier;
    }

    /** Whether it is a retry or a hedge. */
    public boolean isRepeat() {
        return earlier != null;
    }

    /** Whether it still has a slot although another attempt has decided its call. */
    public boolean isSuperseded() {
        return stage == Stage.ORPHANED && outcome == null;
    }

    /** Its id in messages. It gets a new one each time it is sent, so that a late answer is not taken for a new one. */
    public long id() {
        return id;
    }

    public ReplicaLoad replica() {
        if (replica == null) {
            throw new IllegalStateException("no replica has this attempt, it is " + stage);
        }
        return replica;
    }

    /** Its message is on the way to another process. */
    public void travels(Passage its) {
        passage = its;
    }

    /** Returns in how many calls in a row its message has been on its way; 0 once it has arrived or is lost. */
    public int lookUnderWay() {
        looksUnderWay = passage == null || passage.isOver() ? 0 : looksUnderWay + 1;
        passage = looksUnderWay == 0 ? null : passage;
        return looksUnderWay;
    }

    /** Whether its replica has been asked about it. */
    public boolean wasAsked() {
        return wasAsked;
    }

    public void asked() {
        wasAsked = true;
    }

    /** Its message was lost on the way. Returns how often it has been. */
    public int countLoss() {
        return ++losses;
    }

    /** Takes its message back if that still waits. If so, the replica never receives it. */
    public boolean takeBack() {
        neverBegan = passage != null && passage.withdraw();
        return neverBegan;
    }

    /** For a router's message: the id of the attempt that its replica must have taken before; 0 for none. */
    public long afterId() {
        return afterId;
    }

    void follows(long earlierId) {
        afterId = earlierId;
    }

    /** Whether its replica must take it, even if that is full or drains. */
    public boolean isForced() {
        return isForced;
    }

    public void force() {
        isForced = true;
    }

    /** The size of its request in a message; 0 until it was encoded. */
    public int encodedBytes() {
        return encodedBytes;
    }

    public void encodedAs(int bytes) {
        encodedBytes = bytes;
    }

    /** Attempts of a higher level get slots first: by rank, and within a rank those that are not deferred. */
    public int level() {
        return 2 * call.rank() - (isDeferred ? 1 : 0);
    }

    /** Whether it may still answer the caller. */
    public boolean isOpen() {
        return stage == Stage.WAITING || stage == Stage.SENT;
    }

    public Stage stage() {
        return stage;
    }

    /** When it last got a slot. */
    public long sentNanos() {
        return sentNanos;
    }

    /** For how long each of its requests has used the replica. */
    public long serviceNanos(long nowNanos) {
        return ownNanos > 0 ? ownNanos : nowNanos - sentNanos;
    }

    /** Within a window, a message uses no capacity while it travels or waits for its turn. */
    public void servedIn(long nanosEach) {
        ownNanos = Math.max(1, nanosEach);
    }

    /** Whether it has had a slot, also one that it gave back. */
    public boolean wasSent() {
        return id != 0;
    }

    /** Whether it has a slot, or had one when it ended. */
    public boolean hasReplica() {
        return replica != null;
    }

    /** The node on which its request runs or has run; null for none. */
    public @Nullable String ranOn() {
        return replica != null && (failure == null || failure.begun()) ? replica.node() : null;
    }

    public boolean isAt(ReplicaLoad other) {
        return replica == other;
    }

    /** Whether it has little time left and waits behind those that have more; see {@code Overload}. */
    public boolean isDeferred() {
        return isDeferred;
    }

    /** Whether it had a slot, but its replica never began it. */
    boolean neverBegan() {
        return neverBegan;
    }

    /** Why it ended while its call went on; null if it did not. */
    RequestOutcome.@Nullable Failure failure() {
        return failure;
    }

    /** The outcome of its call; null unless this attempt decided it. */
    public @Nullable RequestOutcome outcome() {
        return outcome;
    }

    /** The answer with which its replica has declined it; null if it has not. */
    public @Nullable RequestOutcome decline() {
        return decline;
    }

    public void declinedWith(RequestOutcome answer) {
        decline = answer;
    }

    /** It moves behind the attempts that have more time left. */
    void deferred() {
        isDeferred = true;
    }

    /** It waits in the order of arrival. */
    void inOrder() {
        isDeferred = false;
    }

    void sentTo(ReplicaLoad chosen, long newId, long nowNanos) {
        move(Stage.WAITING, Stage.SENT);
        replica = chosen;
        id = newId;
        sentNanos = nowNanos;
        neverBegan = false;
    }

    /** Its replica did not begin it, or never received it. */
    public void refused() {
        neverBegan = true;
    }

    /** Whether its replica expects no reply from user code, and has given the slot to others. */
    public boolean isSetAside() {
        return isSetAside;
    }

    void setAside(boolean hasNoSlot) {
        isSetAside = hasNoSlot;
    }

    /** It has given its slot back. */
    void waitsAgain() {
        move(Stage.SENT, Stage.WAITING);
        replica = null;
        isForced = false;
        passage = null;
        wasAsked = false;
        looksUnderWay = 0;
    }

    /** No caller waits for it any more, but its replica still works: it is {@code STREAMING} or {@code ORPHANED}. */
    void keepsSlot(Stage as) {
        move(Stage.SENT, as);
    }

    /** It has failed, and its call goes on with another attempt. */
    public void failed(RequestOutcome.Failure why) {
        failure = why;
    }

    /** Its outcome is that of its call. */
    public void decides(RequestOutcome result) {
        outcome = result;
    }

    void ended() {
        stage = Stage.ENDED;
    }

    private void move(Stage from, Stage to) {
        if (stage != from) {
            throw new IllegalStateException("an attempt that is " + stage + " cannot go from " + from + " to " + to);
        }
        stage = to;
    }
}
