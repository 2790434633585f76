package io.swell.handle.directory;

import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.Term;

/**
 * Identifies the latest update of replica addresses that this process has applied, so that it can ignore older updates.
 *
 * @param version 0 if it has none of that term yet; then it needs a complete update
 */
record HeldRouting(Term term, long version) {

    static final HeldRouting NOTHING = new HeldRouting(Term.NONE, 0);

    /** Whether the update comes from a controller that has been replaced. */
    boolean refuses(RoutingUpdate update) {
        return update.term().isBefore(term);
    }

    /** The state before the update is applied: a new term starts with nothing. */
    HeldRouting inTermOf(RoutingUpdate update) {
        return term.isBefore(update.term()) ? new HeldRouting(update.term(), 0) : this;
    }

    /** Whether an update of this term can be applied: it is the next one, or a complete one that is not older. */
    boolean isContinuedBy(RoutingUpdate update) {
        if (update.complete()) {
            return update.version() >= version;
        }
        return version > 0 && update.version() == version + 1;
    }

    HeldRouting with(RoutingUpdate applied) {
        return new HeldRouting(applied.term(), applied.version());
    }
}
