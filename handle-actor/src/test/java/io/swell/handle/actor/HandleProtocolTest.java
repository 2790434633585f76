package io.swell.handle.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.directory.DirectoryNotice;
import io.swell.handle.directory.Routes;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.runs.ReplicaPace;
import io.swell.testsupport.Messages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HandleProtocolTest {

    private final HandleBench bench = new HandleBench();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aHandleProcessesEveryMessageOfItsProtocol() {
        List<HandleCommand> samples = List.of(
                Messages.call("request", Optional.empty(), bench.caller.getRef()),
                new RequestCompleted(1, Payload.of("response"), false, false),
                new RequestFailed(1, "type", "message", false),
                new RequestRefused(1, HandleBench.id("r1"), false, false),
                new RequestUnknown(1),
                new HandleCommand.PaceChanged(HandleBench.id("r1"), new ReplicaPace(ServingState.FULL, 0, 1, false)),
                new HandleCommand.KeepMessages("type", "why"),
                new HandleCommand.Cancel(new HandleCommand.Ticket()),
                new HandleCommand.SlotOffered(HandleBench.id("r1"), false),
                new DirectoryNotice.ReplicaEnded(HandleBench.id("r1")),
                new DirectoryNotice.ReplicasUnreachable(),
                new DirectoryNotice.RoutesChanged(Routes.NOT_KNOWN_YET));
        List<Class<?>> known = new ArrayList<>(Arrays.asList(HandleCommand.class.getPermittedSubclasses()));
        known.remove(HandleCommand.Local.class);
        known.addAll(Arrays.asList(DirectoryNotice.class.getPermittedSubclasses()));
        assertThat(samples).extracting(Object::getClass).containsExactlyInAnyOrderElementsOf(known);

        assertThat(bench.declined(bench.handle(), samples)).isEmpty();
    }
}
