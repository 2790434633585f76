package io.swell.replica.serving;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.runs.ReplicaPace;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells the handles of each process what they must know of one replica's pace before its next answer. One thread only. */
final class PaceNews {

    /** A process that has sent nothing for so long may have ended. Otherwise it hears the pace with its next message or question. */
    private static final long SILENT_NANOS = 30_000_000_000L;

    private record Reader(ActorRef<HandleCommand> handle, ReplicaPace told, long heardNanos) {}

    private final BiConsumer<ActorRef<HandleCommand>, ReplicaPace> send;
    private final Map<Address, Reader> readers = new HashMap<>();
    private @Nullable ReplicaPace latest;

    PaceNews(BiConsumer<ActorRef<HandleCommand>, ReplicaPace> send) {
        this.send = send;
    }

    /** A handle has sent a request. */
    void heardFrom(ActorRef<HandleCommand> handle, Supplier<ReplicaPace> pace, long nowNanos) {
        Reader known = readers.get(handle.path().address());
        if (known == null) {
            forgetSilent(nowNanos);
        }
        if (known == null || (latest != null && !latest.state().takesMessages())) {
            tell(handle, pace.get(), nowNanos);
        } else {
            wasTold(handle, known.told, nowNanos);
        }
    }

    void tell(ActorRef<HandleCommand> handle, ReplicaPace pace, long nowNanos) {
        send.accept(handle, pace);
        wasTold(handle, pace, nowNanos);
    }

    void wasTold(ActorRef<HandleCommand> handle, ReplicaPace pace, long nowNanos) {
        readers.put(handle.path().address(), new Reader(handle, pace, nowNanos));
    }

    void publish(ReplicaPace pace, long nowNanos) {
        if (latest == null || isNews(pace, latest)) {
            forgetSilent(nowNanos);
            readers.replaceAll((process, reader) -> {
                if (!isNews(pace, reader.told)) {
                    return reader;
                }
                send.accept(reader.handle, pace);
                return new Reader(reader.handle, pace, reader.heardNanos);
            });
        }
        latest = pace;
    }

    /** Fewer lanes can wait for an answer, since the replica refuses what is too much. */
    private static boolean isNews(ReplicaPace pace, ReplicaPace told) {
        return pace.state() != told.state()
                || pace.lanes() > told.lanes()
                || pace.occupied() != told.occupied()
                || pace.work() != told.work();
    }

    private void forgetSilent(long nowNanos) {
        readers.values().removeIf(reader -> nowNanos - reader.heardNanos > SILENT_NANOS);
    }
}
