package io.swell.controller.saved;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes a term number higher than all earlier ones when a controller starts, so that nodes ignore its predecessors.
 *
 * <p>The latest term is part of {@link ControllerData}: read from a majority, raised, written to a majority, read
 * again. Two controllers on two sides of a split cannot both have a majority; if two raise the term at the same time,
 * the holder's uid makes their terms different. It tries until a majority answers. Other messages are dropped
 * meanwhile: senders repeat what is not answered.
 */
public final class TermAcquisition {

    static final Key<LWWMap<String, String>> KEY = LWWMapKey.create(Kind.TERM.key(""));

    /**
     * Key of the only entry: text such as {@code 3:-17}, that is number and holder. Of two entries, the one with the
     * higher time counts: the number if the entry was read from disk, else one less. After a stop of all nodes, the first
     * one to start may take a number that the next one has kept, together with later targets and orders. The kept one
     * then counts, so the controller takes another term and reads everything again.
     */
    private static final String ENTRY = "controller";

    /** How long a majority may take to confirm a write. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** How long a majority may take to answer the first read; each later one may take twice as long, for busy nodes. */
    private static final Duration FIRST_READ_TIMEOUT = Duration.ofMillis(500);

    private static final Duration LONGEST_READ_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration RETRY = Duration.ofMillis(500);

    /** Numbers stay below this: nodes of the first version make them a part of the times of entries. */
    private static final long LIMIT = 1L << 31;

    /** The latest term has changed. */
    public record Heard(Term term) implements ControllerCommand.Local {

        /** Also true for the same number with another holder, whose entry has won over this one. */
        public boolean outranks(Term own) {
            return term.number() >= own.number() && !term.equals(own);
        }
    }

    /** The next step of an attempt, after an answer or a pause. Those of an attempt that was given up are ignored. */
    private record Step(Object attempt, Supplier<Behavior<ControllerCommand>> action)
            implements ControllerCommand.Local {}

    private final ActorContext<ControllerCommand> context;
    private final ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator;
    private final SelfUniqueAddress self;
    private final Quorum quorum;
    private final Term heard;
    private final Function<Term, Behavior<ControllerCommand>> next;
    private Duration readTimeout = FIRST_READ_TIMEOUT;
    private Object attempt = new Object();

    private TermAcquisition(
            ActorContext<ControllerCommand> context, Term heard, Function<Term, Behavior<ControllerCommand>> next) {
        this.context = context;
        this.replicator = ControllerData.adapter(context);
        this.heard = heard;
        this.self = ControllerData.get(context.getSystem()).self();
        this.quorum = ControllerData.get(context.getSystem()).quorum();
        this.next = next;
    }

    /**
     * Takes a term and continues with {@code next}.
     *
     * @param heard a term that another process knows, although the saved one may be lost; {@link Term#NONE} for none
     */
    public static Behavior<ControllerCommand> then(Term heard, Function<Term, Behavior<ControllerCommand>> next) {
        return Behaviors.setup(context -> {
            // Otherwise the controller's logger would be named after the first class that logs.
            context.setLoggerName("io.swell.controller.ControllerActor");
            return new TermAcquisition(context, heard, next).begin();
        });
    }

    private Behavior<ControllerCommand> begin() {
        MajorityChanged.subscribe(context);
        read();
        return Behaviors.receive(ControllerCommand.class)
                .onMessage(
                        Step.class,
                        step -> step.attempt().equals(attempt),
                        step -> step.action().get())
                .onMessage(MajorityChanged.class, changed -> read())
                .onAnyMessage(dropped -> Behaviors.same())
                .build();
    }

    private <R> Function<R, ControllerCommand> answerTo(Function<R, Behavior<ControllerCommand>> handler) {
        Object asking = attempt;
        return response -> new Step(asking, () -> handler.apply(response));
    }

    private Behavior<ControllerCommand> read() {
        attempt = new Object();
        replicator.askGet(ask -> new Replicator.Get<>(KEY, quorum.read(readTimeout), ask), answerTo(this::onRead));
        return Behaviors.same();
    }

    private Behavior<ControllerCommand> onRead(Replicator.GetResponse<LWWMap<String, String>> response) {
        if (response instanceof Replicator.GetFailure) {
            return tryAgain("no majority to read the term from");
        }
        replicator.askUpdate(
                ask -> new Replicator.Update<>(KEY, LWWMap.empty(), quorum.write(), ask, this::raised),
                answerTo(this::onRaised));
        return Behaviors.same();
    }

    private Behavior<ControllerCommand> onRaised(Replicator.UpdateResponse<LWWMap<String, String>> response) {
        if (!(response instanceof Replicator.UpdateSuccess)) {
            return tryAgain("no majority to write the term to");
        }
        replicator.askGet(ask -> new Replicator.Get<>(KEY, Replicator.readLocal(), ask), answerTo(this::onConfirmed));
        return Behaviors.same();
    }

    private LWWMap<String, String> raised(LWWMap<String, String> latest) {
        long known = latest(latest).map(Term::number).orElse(0L);
        long highest = Math.max(known, heard.number() < LIMIT ? heard.number() : 0);
        long number = highest == 0 ? 1 : highest + 2; // by 2, so that its time is higher than that of a kept entry
        String text = number + ":" + self.uniqueAddress().longUid();
        return latest.put(self, ENTRY, text, (before, its) -> number - 1);
    }

    private Behavior<ControllerCommand> onConfirmed(Replicator.GetResponse<LWWMap<String, String>> response) {
        if (response instanceof Replicator.GetSuccess<LWWMap<String, String>> success) {
            Optional<Term> own = latest(success.get(KEY))
                    .filter(term -> term.holder() == self.uniqueAddress().longUid());
            if (own.isPresent()) {
                return next.apply(own.get());
            }
        }
        return tryAgain("another process has taken one at the same time");
    }

    /** The latest term that a majority or this process knows of; empty before the first. */
    static Optional<Term> latest(LWWMap<String, String> data) {
        return Optional.ofNullable(data.getEntries().get(ENTRY)).map(TermAcquisition::parse);
    }

    static Term parse(String text) {
        int colon = text.indexOf(':');
        return new Term(Long.parseLong(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1)));
    }

    private Behavior<ControllerCommand> tryAgain(String why) {
        if (!readTimeout.equals(FIRST_READ_TIMEOUT)) {
            context.getLog()
                    .warn(
                            "Cannot take over as controller yet; trying again. If this lasts, check that most controller nodes are running. why={}",
                            why);
        }
        if (readTimeout.compareTo(LONGEST_READ_TIMEOUT) < 0) {
            readTimeout = readTimeout.multipliedBy(2);
        }
        context.scheduleOnce(RETRY, context.getSelf(), new Step(attempt, this::read));
        return Behaviors.same();
    }
}
