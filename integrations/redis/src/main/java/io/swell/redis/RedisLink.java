package io.swell.redis;

import static redis.clients.jedis.util.SafeEncoder.encode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.Pool;

/**
 * The connection through which a queue talks to Redis. For a client with one pool it is a connection with the pool's settings but
 * outside the pool, so that jobs cannot take it and a blocking read takes none from them. Other clients do not offer that, and are
 * used as they are.
 */
final class RedisLink implements AutoCloseable {

    /** Above the time of a blocking read. */
    private static final int TIMEOUT_MILLIS = 8_000;

    private final UnifiedJedis client;
    private final @Nullable Pool<?> pooled;
    private final Map<String, String> keys = new ConcurrentHashMap<>();

    private @Nullable UnifiedJedis own;
    private boolean isClosed;

    private RedisLink(UnifiedJedis client, @Nullable Pool<?> pooled) {
        this.client = client;
        this.pooled = pooled;
    }

    /** Opens no connection yet. */
    static RedisLink beside(UnifiedJedis client) {
        return new RedisLink(client, poolOf(client));
    }

    /** By name, since Jedis 6 has no {@code RedisClient} and Jedis 8 no {@code JedisPooled}. */
    static @Nullable Pool<?> poolOf(UnifiedJedis client) {
        try {
            return client.getClass().getMethod("getPool").invoke(client) instanceof Pool<?> pool ? pool : null;
        } catch (ReflectiveOperationException _) {
            return null; // also for a client whose provider has no pool
        }
    }

    static RedisLink through(UnifiedJedis client) {
        return new RedisLink(client, null);
    }

    boolean isOwn() {
        return pooled != null;
    }

    /** The name of a key for {@link #call}. The program's client may add a prefix, which an own connection would not. */
    String key(String name) {
        return pooled == null
                ? name
                : keys.computeIfAbsent(name, key -> (String) client.eval("return KEYS[1]", List.of(key), List.of()));
    }

    /** Strings in the reply are bytes. */
    Object run(String script, String key, List<?> arguments) {
        List<byte[]> texts = new ArrayList<>();
        arguments.forEach(each -> texts.add(encode(each.toString())));
        List<byte[]> keys = List.of(encode(key(key)));
        return call(redis -> redis.eval(encode(script), keys, texts));
    }

    <T> T call(Function<UnifiedJedis, T> command) {
        return pooled == null ? command.apply(client) : callOwn(pooled, command);
    }

    private synchronized <T> T callOwn(Pool<?> pool, Function<UnifiedJedis, T> command) {
        if (own == null) {
            own = connect(pool);
        }
        try {
            return command.apply(own);
        } catch (JedisConnectionException e) {
            disconnect();
            throw e;
        } catch (JedisDataException e) {
            if (String.valueOf(e.getMessage()).contains("READONLY")) {
                disconnect(); // after a fail-over the name may lead to the new primary
            }
            throw e;
        } finally {
            if (isClosed) {
                disconnect();
            }
        }
    }

    @SuppressWarnings("deprecation") // the only way to wrap one connection that Jedis 6 has too
    private static UnifiedJedis connect(Pool<?> pool) {
        try {
            Connection connection = (Connection) pool.getFactory().makeObject().getObject();
            connection.setSoTimeout(TIMEOUT_MILLIS);
            return new UnifiedJedis(connection) {}; // the constructor is protected in Jedis 8
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new JedisException(e);
        }
    }

    private void disconnect() {
        UnifiedJedis connection = own;
        own = null;
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        disconnect();
    }
}
