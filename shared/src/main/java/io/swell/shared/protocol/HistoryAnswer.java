package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.ReplayHistory;
import java.util.List;

/**
 * The history of some deployments, as many as fit into a message.
 *
 * @param knownMillis end of the history, in milliseconds since 1970; 0 if the process never hosted the controller
 * @param sinceMillis start of the history
 * @param watchedMillis start of the present controller
 * @param found in order of name
 * @param last whether there are no others; otherwise another query is needed for those after the last one found
 * @param replays only for {@link HistoryCommand.GetHistory#forReplay}
 */
@InternalApi
public record HistoryAnswer(
        long knownMillis,
        long sinceMillis,
        long watchedMillis,
        List<DeploymentHistory> found,
        boolean last,

        @JsonInclude(Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<ReplayHistory> replays)
        implements WireMessage {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES) // without it, Jackson 2.13 and 2.14 ignore nulls = AS_EMPTY
    public HistoryAnswer {}
}
