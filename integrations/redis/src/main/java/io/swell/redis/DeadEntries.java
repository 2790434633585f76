package io.swell.redis;

import static io.swell.redis.Group.number;
import static io.swell.redis.Group.text;
import static redis.clients.jedis.util.SafeEncoder.encode;

import io.swell.shared.text.ShortText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XAddParams;

/**
 * The Redis stream to which jobs are copied when they have used all attempts. Each has the bytes of the original, its id and the
 * reason.
 */
@SuppressWarnings("ArrayAsKeyOfSetOrMap") // Jedis takes fields so, and a name may occur twice
record DeadEntries(Group group) {

    private static final String ID = "swell-id";
    private static final String ERROR = "swell-error";
    private static final int LONGEST_ERROR = 1_000;
    private static final int BATCH = 100;

    /** @param fields names and values in turn, as bytes */
    void add(StreamEntryID id, List<?> fields, String error) {
        Map<byte[], byte[]> entry = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i += 2) {
            entry.put((byte[]) fields.get(i), (byte[]) fields.get(i + 1));
        }
        entry.put(encode(ID), encode(id.toString()));
        entry.put(encode(ERROR), encode(ShortText.of(error, LONGEST_ERROR)));
        add(group.deadStream(), entry);
    }

    private void add(String stream, Map<byte[], byte[]> entry) {
        byte[] key = encode(group.link().key(stream));
        group.link().call(redis -> redis.xadd(key, XAddParams.xAddParams(), entry));
    }

    /** Takes only as many as there are now, since they may die again meanwhile. */
    long retryAll() {
        byte[] dead = encode(group.link().key(group.deadStream()));
        long count = group.link().call(redis -> redis.xlen(dead));
        long retried = 0;
        while (retried < count) {
            int most = (int) Math.min(BATCH, count - retried);
            List<Object> entries = group.link().call(redis -> redis.xrange(dead, encode("-"), encode("+"), most));
            if (entries.isEmpty()) {
                break;
            }
            for (Object each : entries) {
                List<?> entry = (List<?>) each;
                retry((List<?>) entry.get(1));
                group.link().call(redis -> redis.xdel(dead, (byte[]) entry.getFirst()));
            }
            retried += entries.size();
        }
        return retried;
    }

    /** Prefers the original entry, since all other groups would get a new one too. */
    private void retry(List<?> fields) {
        Map<byte[], byte[]> original = new LinkedHashMap<>();
        String id = null;
        for (int i = 0; i < fields.size(); i += 2) {
            switch (text(fields.get(i))) {
                case ID -> id = text(fields.get(i + 1));
                case ERROR -> {}
                default -> original.put((byte[]) fields.get(i), (byte[]) fields.get(i + 1));
            }
        }
        if (id == null || number(group.run(Scripts.REVIVE, id)) == 0) {
            add(group.stream(), original);
        }
    }
}
