package io.swell.redis;

/**
 * The Lua scripts of {@link RedisQueue}. Each has one key, so that it works in a cluster; the first argument is the group.
 *
 * <p>An entry that waits for a retry stays pending, at a consumer named {@code swell-retry-} and the time at which it is due. So the
 * search for expired leases does not read it, and no other key is needed.
 */
final class Scripts {

    private static final String BEGIN = "local stream, group = KEYS[1], ARGV[1]\n";

    private static final String TOOLS = """
            local function now()
              local time = redis.call('TIME')
              return time[1] * 1000 + math.floor(time[2] / 1000)
            end
            local function named(list)
              local map = {}
              for i = 1, #list, 2 do map[list[i]] = list[i + 1] end
              return map
            end
            """;

    /** 1 if the consumer has the entry in this attempt, 0 if another has it, -1 if it is not pending. Attempt 0 is any. */
    private static final String OWNERSHIP = """
            local function ownership(id, attempt)
              local pending = redis.call('XPENDING', stream, group, id, id, 1)[1]
              if not pending then return -1 end
              local isOwn = pending[2] == ARGV[2] and (attempt == '0' or pending[4] == tonumber(attempt))
              return isOwn and 1 or 0, pending[4]
            end
            """;

    /** The consumers that may have entries to claim. Removes Swell's unused ones, which Redis would keep for ever. */
    private static final String CLAIMABLE = """
            local function claimable(lease)
              local found, time = {}, now()
              for _, fields in ipairs(redis.call('XINFO', 'CONSUMERS', stream, group)) do
                local consumer = named(fields)
                consumer.due = tonumber(consumer.name:match('^swell%-retry%-(%d+)$'))
                if consumer.pending > 0 then
                  if not consumer.due or consumer.due <= time then found[#found + 1] = consumer end
                elseif consumer.due or (consumer.idle > tonumber(lease) and consumer.name:find('^swell%-%x+%-%x+%-')) then
                  redis.call('XGROUP', 'DELCONSUMER', stream, group, consumer.name)
                end
              end
              return found
            end
            """;

    /** Returns the key's type, 1 if the server has the commands of 6.2, and its settings for memory. */
    static final String CHECK = """
            local kind = redis.call('TYPE', KEYS[1]).ok
            local range = redis.pcall('XRANGE', KEYS[1], '(0-1', '0-2')
            local memory = redis.pcall('INFO', 'memory')
            return {kind, (range.err or ''):find('Invalid stream ID') and 0 or 1, type(memory) == 'string' and memory or ''}
            """;

    /**
     * Arguments: lease. Returns the entries that can be claimed, the stream's length, its first id, the last id that was delivered,
     * the unread entries, and the age of the first in milliseconds. The last two are negative if they are not known: Redis' lag is wrong
     * once entries were deleted or trimmed, and an id that the producer chose need not be a time.
     */
    static final String BACKLOG = BEGIN + TOOLS + CLAIMABLE + """
            local again = 0
            for _, consumer in ipairs(claimable(ARGV[2])) do
              again = again + (consumer.due and consumer.pending
                or #redis.call('XPENDING', stream, group, 'IDLE', ARGV[2], '-', '+', 10000, consumer.name))
            end
            local whole = named(redis.call('XINFO', 'STREAM', stream))
            for _, fields in ipairs(redis.call('XINFO', 'GROUPS', stream)) do
              local state = named(fields)
              if state.name == group then
                local first = redis.pcall('XRANGE', stream, '(' .. state['last-delivered-id'], '+', 'COUNT', 1)[1]
                local added = first and tonumber(first[1]:match('^%d+')) or 0
                return {again, whole.length, whole['first-entry'] and whole['first-entry'][1] or '0-0',
                  state['last-delivered-id'], whole['entries-added'] == whole.length and state.lag or -1,
                  added > 1e12 and math.max(-1, now() - added) or -1}
              end
            end
            """;

    /** Arguments: after which id, up to which. Stops after about 1,000 entries or 1 MB, and then also returns the last id. */
    static final String COUNT = BEGIN + """
            local last, count, bytes = ARGV[2], 0, 0
            while count < 1000 and bytes < 1000000 do
              local entries = redis.call('XRANGE', stream, '(' .. last, ARGV[3], 'COUNT', 16)
              count = count + #entries
              if #entries < 16 then return {count} end
              last = entries[16][1]
              for _, entry in ipairs(entries) do
                for _, text in ipairs(entry[2]) do bytes = bytes + #text end
              end
            end
            return {count, last}
            """;

    /** Arguments: consumer, lease, most entries. Returns id, attempt and fields of each; no fields if it was deleted. */
    static final String CLAIM = BEGIN + TOOLS + CLAIMABLE + """
            local claimed, most = {}, tonumber(ARGV[4])
            for _, from in ipairs(claimable(ARGV[3])) do
              if #claimed == most then break end
              local idle = from.due and 0 or ARGV[3]
              for _, pending in ipairs(redis.call('XPENDING', stream, group, 'IDLE', idle, '-', '+', most - #claimed, from.name)) do
                local entry = redis.call('XCLAIM', stream, group, ARGV[2], 0, pending[1])[1]
                if not entry then redis.call('XACK', stream, group, pending[1]) end
                claimed[#claimed + 1] = {pending[1], pending[4] + 1, entry and entry[2] or {}}
              end
            end
            return claimed
            """;

    /** Arguments: consumer, and id and attempt of each entry. Returns the ownership of each. */
    static final String RENEW = BEGIN + OWNERSHIP + """
            local result = {}
            for i = 3, #ARGV, 2 do
              result[#result + 1] = ownership(ARGV[i], ARGV[i + 1])
              if result[#result] == 1 then redis.call('XCLAIM', stream, group, ARGV[2], 0, ARGV[i], 'JUSTID') end
            end
            return result
            """;

    /** Arguments: as for {@link #RENEW}. */
    static final String ACKNOWLEDGE = BEGIN + OWNERSHIP + """
            for i = 3, #ARGV, 2 do
              if ownership(ARGV[i], ARGV[i + 1]) == 1 then redis.call('XACK', stream, group, ARGV[i]) end
            end
            """;

    /**
     * Arguments: consumer, id, attempt, most attempts, pause. After the last attempt it returns a list with the fields. Times are
     * rounded up by at most a 16th of the pause, which keeps the consumers for retries to a few hundred.
     */
    static final String FAIL = BEGIN + TOOLS + OWNERSHIP + """
            local owned, attempt = ownership(ARGV[3], ARGV[4])
            if owned ~= 1 then return {} end
            if attempt >= tonumber(ARGV[5]) then
              local entry = redis.call('XRANGE', stream, ARGV[3], ARGV[3])[1]
              return {entry and entry[2] or {}}
            end
            local step = 64
            while step * 32 <= tonumber(ARGV[6]) do step = step * 2 end
            local due = string.format('swell-retry-%.0f', math.ceil((now() + ARGV[6]) / step) * step)
            redis.call('XCLAIM', stream, group, due, 0, ARGV[3], 'JUSTID')
            return {}
            """;

    /** Arguments: consumer, id, attempt. */
    static final String RELEASE = BEGIN + OWNERSHIP + """
            local owned, attempt = ownership(ARGV[3], ARGV[4])
            if owned == 1 then
              redis.call('XCLAIM', stream, group, 'swell-retry-0', 0, ARGV[3], 'RETRYCOUNT', attempt - 1, 'JUSTID')
            end
            """;

    /** Arguments: id. Makes an acknowledged entry pending again; returns 0 if it is no longer in the stream. */
    static final String REVIVE = BEGIN + """
            if redis.call('XPENDING', stream, group, ARGV[2], ARGV[2], 1)[1] then return 1 end
            return #redis.call('XCLAIM', stream, group, 'swell-retry-0', 0, ARGV[2], 'RETRYCOUNT', 0, 'FORCE', 'JUSTID')
            """;

    /** Arguments: consumer. Its pending entries would be lost with it. */
    static final String LEAVE = BEGIN + """
            if not redis.call('XPENDING', stream, group, '-', '+', 1, ARGV[2])[1] then
              redis.call('XGROUP', 'DELCONSUMER', stream, group, ARGV[2])
            end
            """;

    private Scripts() {}
}
