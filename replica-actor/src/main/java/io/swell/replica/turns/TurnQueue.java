package io.swell.replica.turns;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.dispatch.DequeBasedMessageQueueSemantics;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.MessageQueue;
import io.swell.replica.threads.ThreadsOnDemand;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.trace.ThreadContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.List$;

/**
 * The message queue of a replica's actor. Requests wait in the {@link ActorInbox}; all other messages wait in the inner queue, which is
 * the one that the program has chosen. Nothing of Swell's enters that.
 *
 * <p>Akka has no hook around a message. So when Akka asks for the next one, this queue has the actor's cell {@link #invoke} the requests,
 * each as a message of its own. A turn is then a block of code with a beginning and an end, on the actor's thread.
 */
public class TurnQueue implements MessageQueue, ThreadsOnDemand.Guest {

    /** Its methods run on the actor's thread, between two messages. */
    interface Owner {

        /** Comes first, on any thread. */
        void attach(TurnQueue queue);

        /** Follows a {@link #call}, behind the messages that were waiting. */
        void serve() throws Exception;

        /** The actor has started, or may have had messages. Those that it has unstashed are done. */
        default void look(boolean hadOwnMessage) {}

        /** Null unless it has only quick messages to give now. A guess on other threads. */
        default Puller.@Nullable Loan loan() {
            return null;
        }

        void actorHasEnded();
    }

    /** For a classic stash, which puts messages back at the front. */
    private static final class WithFront extends TurnQueue implements DequeBasedMessageQueueSemantics {
        private final DequeBasedMessageQueueSemantics deque;

        WithFront(MessageQueue inner, ActorCell cell) {
            super(inner, cell);
            this.deque = (DequeBasedMessageQueueSemantics) inner;
        }

        @Override
        public void enqueueFirst(ActorRef receiver, Envelope envelope) {
            deque.enqueueFirst(receiver, envelope);
            countUnstashed();
        }
    }

    private static final int NOT_COUNTED = -1;

    private final MessageQueue inner;
    private final ActorCell cell;
    private final ActorRef deadLetters;
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private volatile @Nullable Owner owner;
    private volatile boolean isCalled;
    private volatile boolean isAwaited;

    /** The thread that passes a request through {@link #enqueue}. Others only compare it with themselves. */
    private @Nullable Thread stamping;

    private @Nullable DefaultThreads lender;

    // The actor's thread only.
    private @Nullable Thread lent;
    private @Nullable Envelope stamped;

    /** Of the inner queue's messages, so many come before the owner serves. */
    private int ahead = NOT_COUNTED;

    private boolean wasAwaited;
    private int unstashed;

    /** Makes Akka come back after its last message, also if that has used up the dispatcher's throughput. */
    private boolean owesLook;

    private TurnQueue(MessageQueue inner, ActorCell cell) {
        this.inner = inner;
        this.cell = cell;
        this.deadLetters = cell.system().deadLetters();
    }

    static TurnQueue around(MessageQueue inner, ActorCell cell) {
        return inner instanceof DequeBasedMessageQueueSemantics
                ? new WithFront(inner, cell)
                : new TurnQueue(inner, cell);
    }

    /** That of an actor with an {@link ActorMailbox}. */
    static TurnQueue of(ActorRef actor) {
        return (TurnQueue)
                ((ActorCell) ((ActorRefWithCell) actor).underlying()).mailbox().messageQueue();
    }

    final void belongTo(Owner its) {
        its.attach(this);
        owner = its;
    }

    final akka.actor.ActorContext context() {
        return cell;
    }

    /** The present instance of a classic actor. On its thread. */
    final @Nullable Object instance() {
        return cell.actor();
    }

    /** Only the turns of requests are timed, so the actor's other messages, and its restart, need one of Swell's threads. */
    private Puller.@Nullable Loan loan() {
        Owner its = owner;
        return its == null || inner.hasMessages() || !isOpen() ? null : its.loan();
    }

    @Override
    public final boolean borrow(Runnable mailbox, DefaultThreads.Borrower pool) {
        Puller.Loan loan = loan();
        if (loan == null) {
            return false;
        }
        DefaultThreads threads = lender == null ? DefaultThreads.of(cell.system()) : lender;
        lender = threads;
        return threads.lend(mailbox, pool, loan == Puller.Loan.LAZY);
    }

    @Override
    public final void isLent() {
        lent = Thread.currentThread();
    }

    /** Has the owner serve. Calls that come before it does count as one. */
    final void call() {
        isCalled = true;
        cell.dispatcher().registerForExecution(cell.mailbox(), true, false);
    }

    /** Completes when the actor has had the messages that wait now, or has ended. It does so only once. */
    final CompletionStage<Void> catchUp() {
        isAwaited = true;
        call();
        return caughtUp;
    }

    /** False if Akka must first restart or stop the actor, or has other business with it. */
    final boolean isOpen() {
        Mailbox mailbox = cell.mailbox();
        return mailbox.shouldProcessMessage() && !mailbox.hasSystemMessages();
    }

    /** Whether the actor has thrown and awaits its supervisor, or has messages of its own. */
    final boolean hasMoreToDo() {
        return cell.mailbox().isSuspended() || inner.hasMessages();
    }

    /** Has Akka run the actor with one message. Only while the owner serves. */
    final void invoke(Object message, @Nullable ActorRef sender) {
        Envelope envelope = ThreadContext.followsMessages() ? stamp(message, sender) : null;
        try {
            cell.invoke(
                    envelope == null
                            ? Envelope.apply(message, sender == null ? deadLetters : sender, cell.system())
                            : envelope);
        } catch (Throwable fatal) {
            fail(fatal);
        }
    }

    /** An agent notes the thread's context in the envelope during {@code tell}. Kamon's would otherwise erase it for the turn. */
    private @Nullable Envelope stamp(Object message, @Nullable ActorRef sender) {
        stamping = Thread.currentThread();
        try {
            cell.self().tell(message, sender);
            return stamped;
        } finally {
            stamping = null;
            stamped = null;
        }
    }

    /** Hands it to the actor's supervisor. If it left {@link #dequeue}, Akka would end the process for a stack overflow or a missing class. */
    private void fail(Throwable cause) {
        exitIfFatal(cause);
        cell.handleInvokeFailure(List$.MODULE$.empty(), cause);
    }

    /** Lets Akka end the process, as in a pool, after an error of the JVM that concerns more than one actor, such as a full heap. */
    final void exitIfFatal(Throwable cause) {
        if (cause instanceof VirtualMachineError fatal
                && !(cause instanceof StackOverflowError)
                && cell.system().settings().JvmExitOnFatalError()) {
            // Akka's threads have its handler. This one must go on, since the JVM's exit waits for the replica to
            // drain.
            cell.system()
                    .threadFactory()
                    .newThread(() -> {
                        throw fatal;
                    })
                    .start();
        }
    }

    @Override
    public final void enqueue(ActorRef receiver, Envelope envelope) {
        if (stamping == Thread.currentThread()) {
            stamped = envelope;
        } else {
            inner.enqueue(receiver, envelope);
        }
    }

    final void countUnstashed() {
        unstashed++;
        ahead += ahead == NOT_COUNTED ? 0 : 1;
    }

    @Override
    public final @Nullable Envelope dequeue() {
        Owner its = owner;
        if (its == null) {
            return inner.dequeue();
        }
        try {
            return serveUntilMessage(its);
        } catch (Throwable e) {
            fail(e);
            return null;
        }
    }

    /** After null, Akka comes again if there {@link #hasMessages are messages}. Each call counts as one for the dispatcher's limits. */
    private @Nullable Envelope serveUntilMessage(Owner its) throws Exception {
        MessageDispatcher dispatcher = cell.dispatcher();
        long beganNanos = 0;
        for (int served = 0; ; served++) {
            if (unstashed == 0) {
                boolean hadOwnMessage = owesLook;
                owesLook = false;
                its.look(hadOwnMessage);
            }
            if (lent == Thread.currentThread() && loan() == null) {
                return null;
            }
            Envelope next = nextAhead();
            if (next != null || ahead == NOT_COUNTED) {
                return next;
            }
            if (served == 0) {
                beganNanos = System.nanoTime();
            } else if (served >= dispatcher.throughput()
                    || (dispatcher.isThroughputDeadlineTimeDefined()
                            && System.nanoTime() - beganNanos
                                    >= dispatcher.throughputDeadlineTime().toNanos())) {
                return null;
            }
            serve(its);
            if (!isOpen()) {
                return null;
            }
        }
    }

    /** Null if the inner queue is empty, or if it is the owner's turn. */
    private @Nullable Envelope nextAhead() {
        if (ahead == NOT_COUNTED && isCalled) {
            wasAwaited = isAwaited;
            // A queue need not know its length.
            ahead = inner.hasMessages() ? Math.max(1, inner.numberOfMessages()) : 0;
        }
        Envelope next = ahead == 0 ? null : inner.dequeue();
        if (ahead > 0) {
            ahead = next == null ? 0 : ahead - 1;
        }
        unstashed = next == null ? 0 : Math.max(0, unstashed - 1);
        owesLook |= next != null;
        return next;
    }

    private void serve(Owner its) throws Exception {
        ahead = NOT_COUNTED;
        isCalled = false;
        if (wasAwaited) {
            caughtUp.complete(null);
        } else if (isAwaited) {
            isCalled = true;
        }
        its.serve();
        Thread.interrupted(); // as Akka does after a message, so that the thread's next task is not interrupted
    }

    @Override
    public final boolean hasMessages() {
        return isCalled || owesLook || inner.hasMessages();
    }

    @Override
    public final int numberOfMessages() {
        return inner.numberOfMessages();
    }

    @Override
    public final void cleanUp(ActorRef actor, MessageQueue deadLetters) {
        inner.cleanUp(actor, deadLetters);
        Owner its = owner;
        owner = null;
        if (its != null) {
            its.actorHasEnded();
        }
        caughtUp.complete(null);
    }
}
