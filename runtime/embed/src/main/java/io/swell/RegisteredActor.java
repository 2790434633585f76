package io.swell;

import io.swell.node.routers.ReplacedPools;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.RequestHandlerFactory;
import io.swell.replica.Routee;
import io.swell.replica.factory.ActorProtocol;
import io.swell.replica.routees.RouteeHandler;
import io.swell.shared.protocol.payload.PayloadFormat;

/** The actor that this node runs for a deployment. Its owner may register it again. */
final class RegisteredActor<M> implements RequestHandlerFactory {

    private final Class<? extends M> messageType;
    private volatile Routee<M> routee;

    /** What the program has passed, such as its {@code Props}. */
    private Object recipe;

    RegisteredActor(Class<? extends M> messageType, Routee<M> routee, Object recipe) {
        this.messageType = messageType;
        this.routee = routee;
        this.recipe = recipe;
    }

    @Override
    public RequestHandler<?, ?> create(ReplicaContext replica) {
        int poolSize = ReplacedPools.sizeOf(replica.replica().deployment(), replica.system());
        return new RouteeHandler<>(messageType, () -> routee, poolSize, replica.system());
    }

    /** A node that runs no replica must read the replies too. */
    void declareProtocol(PayloadFormat format) {
        ActorProtocol.declare(messageType, format);
        routee.props().ifPresent(props -> ActorProtocol.declare(props, format));
    }

    boolean isStopMessage(Object message) {
        return routee.stopMessage().filter(message::equals).isPresent();
    }

    /** Takes the other's behavior, unless it is the same. False if that is another kind of actor. */
    @SuppressWarnings("unchecked") // the types are compared
    synchronized boolean renew(RegisteredActor<?> later) {
        if (messageType != later.messageType || routee.isClassic() != later.routee.isClassic()) {
            return false;
        }
        if (!recipe.equals(later.recipe)) {
            recipe = later.recipe;
            routee = (Routee<M>) later.routee;
        }
        return true;
    }
}
