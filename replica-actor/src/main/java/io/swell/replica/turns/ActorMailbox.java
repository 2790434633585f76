package io.swell.replica.turns;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.Deploy;
import akka.actor.Deployer;
import akka.actor.ExtendedActorSystem;
import akka.actor.LocalScope;
import akka.actor.NoScopeGiven;
import akka.actor.Props;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.routing.NoRouter;
import com.typesafe.config.Config;
import io.swell.replica.inspection.AkkaInternals;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** Gives an actor a {@link TurnQueue} around the mailbox that Akka would have chosen for it. */
public final class ActorMailbox implements MailboxType {

    static final String ID = "akka.actor.mailbox.swell-actor";

    private static final String TYPED_DEFAULT = "akka.actor.typed.default-mailbox";

    private record Classic(Props props, TurnQueue.Owner owner) {}

    /** Akka creates a child's mailbox within {@code actorOf}. */
    private static final ThreadLocal<@Nullable Classic> CREATED = new ThreadLocal<>();

    private static final @Nullable Field PROPS_OF_CELL = AkkaInternals.propsOfCell();

    /** Called by Akka. */
    public ActorMailbox(ActorSystem.Settings settings, Config config) {}

    /** A pool passes messages on without a mailbox, a remote actor has its own elsewhere, and a dispatcher may insist on its kind. */
    public static boolean fits(Props props, ActorSystem system) {
        Config dispatcher =
                system.dispatchers().lookup(props.dispatcher()).configurator().config();
        return props.routerConfig() instanceof NoRouter
                && (props.deploy().scope() instanceof NoScopeGiven
                        || props.deploy().scope() instanceof LocalScope)
                && (dispatcher.getString("type").equals("Dispatcher")
                        || dispatcher.getString("type").equals("PinnedDispatcher"))
                && system.mailboxes().getMailboxRequirement(dispatcher) == MessageQueue.class;
    }

    /** A path that has the entries of an actor's children without a name. */
    static ActorPath anyChildOf(ActorPath parent) {
        return parent.child("$a");
    }

    /**
     * Creates a classic actor whose props {@link #fits fit}.
     *
     * @param name null to let Akka choose one
     */
    static ActorRef actorOf(akka.actor.ActorContext parent, Props props, @Nullable String name, TurnQueue.Owner owner) {
        // The inner mailbox meets what the actor's class requires, so Akka must not ask that of the outer one.
        Props outer = parent.system().mailboxes().hasRequiredType(props.actorClass())
                ? Props.create(Actor.class, props::newActor).withDeploy(props.deploy())
                : props;
        prepare(
                name == null
                        ? anyChildOf(parent.self().path())
                        : parent.self().path().child(name),
                parent.system());
        CREATED.set(new Classic(props, owner));
        try {
            return name == null ? parent.actorOf(outer.withMailbox(ID)) : parent.actorOf(outer.withMailbox(ID), name);
        } finally {
            CREATED.remove();
        }
    }

    /** To be called before an actor is created. A wildcard in {@code akka.actor.deployment} would replace the mailbox of its props. */
    static void prepare(ActorPath path, ActorSystem system) {
        Deploy found = deployerOf(system).lookup(path).getOrElse(() -> null);
        if (found != null && !found.mailbox().isEmpty() && !found.mailbox().equals(ID)) {
            String pattern = PoolEntries.patternOf(path);
            deployerOf(system)
                    .deploy(new Deploy(
                            pattern, found.config(), found.routerConfig(), found.scope(), found.dispatcher(), ID));
        }
    }

    private static Deployer deployerOf(ActorSystem system) {
        return ((ExtendedActorSystem) system).provider().deployer();
    }

    @Override
    public MessageQueue create(Option<ActorRef> actor, Option<ActorSystem> system) {
        ActorCell cell = (ActorCell) ((ActorRefWithCell) actor.get()).underlying();
        Classic classic = CREATED.get();
        Props props = classic == null
                ? cell.props().withMailbox(TYPED_DEFAULT)
                : classic.props.withDispatcher(cell.props().dispatcher());
        Deploy deployed = deployerOf(system.get()).lookup(actor.get().path()).getOrElse(() -> null);
        if (deployed != null
                && deployed.config().hasPath("mailbox")
                && !deployed.config().getString("mailbox").isEmpty()) {
            props = props.withMailbox(deployed.config().getString("mailbox"));
        }
        MailboxType inner = system.get()
                .mailboxes()
                .getMailboxType(props, cell.dispatcher().configurator().config());
        TurnQueue queue = TurnQueue.around(inner.create(actor, system), cell);
        if (classic != null) {
            restore(props, cell);
            queue.belongTo(classic.owner);
        }
        return queue;
    }

    /** A stash takes its capacity from the mailbox that {@code context.props} names, and an actor may create children from them. */
    private static void restore(Props props, ActorCell cell) {
        try {
            if (PROPS_OF_CELL != null) {
                PROPS_OF_CELL.set(cell, props);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible: " + PROPS_OF_CELL, e);
        }
    }
}
