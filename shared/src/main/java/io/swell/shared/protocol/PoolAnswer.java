package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.DeploymentText.Difference;
import java.util.List;

/**
 * The controller's answer to a change of a pool's settings, a roll or a drain.
 *
 * @param objection why it was not done; empty if it was
 * @param revision of the settings that the pool has now; 0 if they come from the file, and for an order
 * @param differences what has changed, or would change
 * @param present the settings that it had before, as {@link io.swell.shared.config.PoolSettingsText} has them; empty for an order
 * @param providerHash of the provider in the controller's file
 * @param warning why the command is in force but not saved; otherwise empty
 */
@InternalApi
public record PoolAnswer(
        Result result,
        String objection,
        long revision,
        List<Difference> differences,
        String present,
        int providerHash,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String warning)
        implements WireMessage {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public PoolAnswer {}

    /** Without a warning. */
    public PoolAnswer(
            Result result,
            String objection,
            long revision,
            List<Difference> differences,
            String present,
            int providerHash) {
        this(result, objection, revision, differences, present, providerHash, "");
    }

    /** Whether the pool is now as the operator wants it, and if not, what may help. */
    public enum Result {
        DONE,
        /** The pool had these settings already. */
        UNCHANGED,
        /** Somebody else has changed it meanwhile. */
        OUTDATED,
        REFUSED,
        /** The same request may be accepted soon. */
        NOT_YET,
        /** The controller's file has no such pool. */
        NO_POOL
    }

    /** Without settings. */
    public static PoolAnswer of(Result result, String objection) {
        return new PoolAnswer(result, objection, 0, List.of(), "", 0);
    }

    /** The same, once the change has a revision. */
    public PoolAnswer at(long newRevision) {
        return new PoolAnswer(result, objection, newRevision, differences, present, providerHash);
    }

    /** The same with a warning. */
    public PoolAnswer withWarning(String text) {
        return new PoolAnswer(result, objection, revision, differences, present, providerHash, text);
    }
}
