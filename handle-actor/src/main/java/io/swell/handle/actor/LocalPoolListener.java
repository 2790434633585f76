package io.swell.handle.actor;

import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;

/** What a handle tells its local pool. Its methods run under the handle's lock. */
public interface LocalPoolListener {

    /** They have {@link RoutingLimits#localPools}. */
    void limitsChanged(RoutingLimits limits);

    /** With so many actors, no message would wait. */
    void messagesWait(int actors);

    /** The same for work that Swell cannot see, for which no controller would add an actor. */
    void unseenWorkWaits(int actors);
}
