package io.swell.redis;

import static redis.clients.jedis.util.SafeEncoder.encode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;

/** A consumer group of a Redis stream, with the connection to its server. */
record Group(RedisLink link, String stream, String name) {

    private static final Logger LOG = LoggerFactory.getLogger(Group.class);
    private static final Pattern EVICTS = Pattern.compile("(?s)\\nmaxmemory:[1-9].*maxmemory_policy:(allkeys-\\w+)");

    /** Each replica finds the same. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    String deadStream() {
        return stream + ":" + name + ":dead";
    }

    /** Fails if the server or the keys cannot work. Changes nothing. */
    void check() {
        for (String key : List.of(stream, deadStream())) {
            List<?> reply = (List<?>) link.run(Scripts.CHECK, key, List.of());
            String type = text(reply.getFirst());
            if (!type.equals("stream") && !type.equals("none")) {
                throw new IllegalStateException("the key " + key + " must be a stream, was: " + type);
            }
            if (number(reply.get(1)) == 0) {
                throw new IllegalStateException("Redis must have version 6.2 or newer");
            }
            Matcher policy = EVICTS.matcher(text(reply.get(2)));
            if (policy.find() && WARNED.add(stream)) {
                LOG.warn(
                        "A full Redis may evict the stream with all its jobs; set maxmemory-policy to noeviction. stream={} policy={}",
                        stream,
                        policy.group(1));
            }
        }
    }

    /** Runs one of the {@link Scripts} on the stream. */
    Object run(String script, Object... arguments) {
        List<Object> all = new ArrayList<>(List.of(name));
        all.addAll(List.of(arguments));
        return existing(() -> link.run(script, stream, all));
    }

    List<?> list(String script, Object... arguments) {
        return (List<?>) run(script, arguments);
    }

    /** Creates stream and group if they are missing, also after a server has restarted without its data. */
    <T> T existing(Supplier<T> command) {
        try {
            return command.get();
        } catch (JedisDataException e) {
            rethrowUnless(e, "NOGROUP", "no such key", "UNBLOCKED the");
        }
        String key = link.key(stream);
        try {
            link.call(redis -> redis.xgroupCreate(key, name, new StreamEntryID(), true));
        } catch (JedisDataException e) {
            rethrowUnless(e, "BUSYGROUP");
        }
        return command.get();
    }

    private static void rethrowUnless(JedisDataException error, String... expected) {
        if (Stream.of(expected).noneMatch(String.valueOf(error.getMessage())::contains)) {
            throw error;
        }
    }

    static String text(Object reply) {
        return encode((byte[]) reply);
    }

    static long number(Object reply) {
        return (Long) reply;
    }
}
