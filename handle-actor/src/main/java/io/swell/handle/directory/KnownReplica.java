package io.swell.handle.directory;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.ReplicaCommand;

/** The state of one replica in the directory. Used by its {@link DeploymentTable} only. */
final class KnownReplica {

    private final ActorRef<ReplicaCommand> ref;
    private final ReplicaLoad load;
    private boolean listed = true;
    private boolean tried;
    private boolean ended;

    KnownReplica(ReplicaAddress address) {
        this.ref = address.ref();
        this.load = new ReplicaLoad(
                address.replica(),
                ref.path().address().toString().intern(),
                ref.path().address().hasLocalScope());
        load.setWarming(address.warming());
    }

    ActorRef<ReplicaCommand> ref() {
        return ref;
    }

    ReplicaLoad load() {
        return load;
    }

    boolean isAt(Address address) {
        return ref.path().address().equals(address);
    }

    /** Whether the controller lists it and it has not ended. */
    boolean isRoutable() {
        return listed && !ended;
    }

    /** Whether it gets a share of the calls only. */
    boolean isTried() {
        return tried && !listed && !ended;
    }

    /** Its configuration is tried; until it is listed, it gets no more than a share of the calls. */
    void tryOut() {
        tried = true;
        listed = false;
    }

    void endTrial() {
        tried = false;
    }

    boolean hasEnded() {
        return ended;
    }

    /** The controller lists it, perhaps again: a new controller may have learned of its host late. */
    void list() {
        listed = true;
        tried = false;
    }

    /** The controller lists it no longer: it finishes its requests. */
    void delist() {
        listed = false;
    }

    /** It has ended. The controller may not know yet and list it again. */
    void end() {
        ended = true;
    }

    /** It was reported to have ended, but runs. */
    void goOn() {
        ended = false;
    }

    /** Whether it has ended and is not listed, so that it can be removed. */
    boolean isForgettable() {
        return ended && !listed && !tried;
    }
}
