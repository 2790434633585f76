package io.swell.controller.status.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.controller.nodes.PoolTerms;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.protocol.ServerStatus.Verdict;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The verdicts of all servers, and the form in which they are saved for the next controller. No decision depends on them. */
public final class Verdicts {

    private static final byte FORMAT = 1;

    /** Begins the figures of {@link Follower#HPA}. They come last, and stored bytes may end before them. */
    private static final byte APPENDIX_FORMAT = 1;

    /** All are saved in one message. */
    private static final int MOST_SERVERS = 10;

    private final Map<DeploymentId, ServerVerdict> verdicts = new LinkedHashMap<>();
    private boolean hasNews;

    /** Counts the time since the server's previous sample. */
    public void observe(DeploymentId server, ServerSample sample, PoolTerms terms) {
        if (verdicts.size() < MOST_SERVERS || verdicts.containsKey(server)) {
            verdicts.computeIfAbsent(server, first -> new ServerVerdict()).observe(sample, terms);
            hasNews = true;
        }
    }

    /** Counts them with the next sample of a server that is observed. */
    public void add(DeploymentId server, EarlyRequests early) {
        Optional.ofNullable(verdicts.get(server)).ifPresent(verdict -> verdict.add(early));
    }

    /** Swell sizes the server now, or knows none of its nodes. */
    public void pause(DeploymentId server, long nowMillis) {
        verdicts.computeIfPresent(server, (same, verdict) -> {
            verdict.pause(nowMillis);
            return verdict.isEmpty() ? null : verdict;
        });
    }

    /** Forgets the verdicts of all other deployments. */
    public void retain(Collection<DeploymentId> servers) {
        hasNews |= verdicts.keySet().retainAll(servers);
    }

    /** Empty until the server has been advised. */
    public Optional<Verdict> of(DeploymentId server, PoolTerms terms, VerdictContext context, boolean withTimeline) {
        return Optional.ofNullable(verdicts.get(server))
                .filter(verdict -> !verdict.isEmpty())
                .map(verdict -> verdict.status(terms, context, withTimeline));
    }

    /** For {@link #restore}; empty if nothing has changed since the last call. */
    public Optional<byte[]> takeChanged() {
        if (!hasNews) {
            return Optional.empty();
        }
        hasNews = false;
        int mostBytes = verdicts.keySet().stream()
                .mapToInt(server -> Character.BYTES + server.name().getBytes(UTF_8).length + ServerVerdict.MOST_BYTES)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(3 + mostBytes).put(FORMAT).put((byte) verdicts.size());
        verdicts.forEach((server, verdict) -> {
            byte[] name = server.name().getBytes(UTF_8);
            verdict.write(out.putChar((char) name.length).put(name));
        });
        out.put(APPENDIX_FORMAT);
        verdicts.values().forEach(verdict -> verdict.writeAppendix(out));
        return Optional.of(Arrays.copyOf(out.array(), out.position()));
    }

    /** Continues from an earlier controller. Returns false if the bytes are cut off or have a later format. */
    public boolean restore(byte[] saved) {
        ByteBuffer in = ByteBuffer.wrap(saved);
        try {
            if (in.get() != FORMAT) {
                return false;
            }
            Map<DeploymentId, ServerVerdict> read = new LinkedHashMap<>();
            for (int left = in.get(); left > 0; left--) {
                byte[] name = new byte[in.getChar()];
                in.get(name);
                read.put(new DeploymentId(new String(name, UTF_8)), ServerVerdict.read(in));
            }
            if (in.hasRemaining() && in.get() == APPENDIX_FORMAT) {
                read.values().forEach(verdict -> verdict.readAppendix(in));
            }
            verdicts.putAll(read);
            return true;
        } catch (BufferUnderflowException | IllegalArgumentException damaged) {
            return false;
        }
    }
}
