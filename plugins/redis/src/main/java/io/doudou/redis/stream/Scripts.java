package io.doudou.redis.stream;

import io.doudou.redis.wire.Script;

/** The Lua scripts for steps that must be atomic. */
final class Scripts {

    /**
     * Publishes messages until a consumer group with members is full. Returns their number, and the
     * name of the full group, and that of a queue without members whose oldest messages were
     * dropped. A full group whose members are all silent loses its limit. A topic without groups
     * keeps messages briefly, because a server that restarted without its data has lost the groups,
     * too. The lag of a full group is checked, because a former replica may tell one that is far
     * too high.
     */
    static final Script PUBLISH =
            new Script(
                    """
                    local function isAlive(group)
                      for _, member in ipairs(redis.call('XINFO', 'CONSUMERS', KEYS[1], group)) do
                        for i = 1, #member, 2 do
                          if member[i] == 'idle' and member[i + 1] < tonumber(ARGV[4]) then
                            return true
                          end
                        end
                      end
                    end
                    local groups = redis.pcall('XINFO', 'GROUPS', KEYS[1])
                    if groups.err and not string.find(groups.err, 'no such key') then
                      return groups
                    end
                    if groups.err then groups = {} end
                    if #groups == 0 and ARGV[2] == '0' then return {0, ':none', ''} end
                    local count, full = (#ARGV - 4) / 2, ''
                    local absent, length = '', 0
                    for _, group in ipairs(groups) do
                      local info = {}
                      for i = 1, #group, 2 do info[group[i]] = group[i + 1] end
                      local room = tonumber(redis.call('HGET', KEYS[2], info.name) or nil)
                      if room then
                        local lag = info.lag
                        if not lag then
                          local from = '(' .. info['last-delivered-id']
                          lag = #redis.call('XRANGE', KEYS[1], from, '+', 'COUNT', room)
                        end
                        if room - lag - info.pending < count then
                          local from = '(' .. info['last-delivered-id']
                          local unread = redis.call('XRANGE', KEYS[1], from, '+', 'COUNT', 1)
                          lag = #unread * math.min(lag, redis.call('XLEN', KEYS[1]))
                        end
                        local free = math.max(0, room - lag - info.pending)
                        if free < count and isAlive(info.name) then
                          count, full = free, info.name
                        elseif free < count then
                          redis.call('HDEL', KEYS[2], info.name)
                        end
                      elseif string.sub(info.name, 1, 6) ~= 'alone:' then
                        absent, length = info.name, redis.call('XLEN', KEYS[1])
                      end
                    end
                    local most = ARGV[1]
                    if #groups == 0 then most = ARGV[2] end
                    for i = 1, count do
                      redis.call('XADD', KEYS[1], 'MAXLEN', '~', most, '*',
                        'header', ARGV[3 + 2 * i], 'body', ARGV[4 + 2 * i])
                    end
                    if #groups == 0 and ARGV[3] ~= '0' then
                      redis.call('PEXPIRE', KEYS[1], ARGV[3])
                    end
                    if absent ~= '' and redis.call('XLEN', KEYS[1]) == length + count then
                      absent = ''
                    end
                    return {count, full, absent}
                    """);

    /** Appends messages to a stream of another program, whose limits are its owner's. */
    static final Script APPEND =
            new Script(
                    """
                    for i = 1, #ARGV, 2 do
                      redis.call('XADD', KEYS[1], '*', 'header', ARGV[i], 'body', ARGV[i + 1])
                    end
                    return {#ARGV / 2, '', ''}
                    """);

    private static final String IF_STREAM_EXISTS =
            "if redis.call('EXISTS', KEYS[1]) == 0 then return {0, ':missing', ''} end\n";

    static final Script PUBLISH_TO_EXISTING = PUBLISH.after(IF_STREAM_EXISTS);
    static final Script APPEND_TO_EXISTING = APPEND.after(IF_STREAM_EXISTS);

    /**
     * Returns the number of entries that were trimmed before a group read them, and counts them as
     * read, so that one member reports them once. The server knows a group's count from Redis 7 on,
     * once it has read an entry or this script has found it at the end of the stream.
     */
    static final Script SKIP_TRIMMED =
            new Script(
                    """
                    local function map(list)
                      local all = {}
                      for i = 1, #list, 2 do all[list[i]] = list[i + 1] end
                      return all
                    end
                    local stream = map(redis.call('XINFO', 'STREAM', KEYS[1]))
                    if not stream['entries-added'] then return 0 end
                    local removed = stream['entries-added'] - stream.length
                    for _, fields in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
                      local group = map(fields)
                      local last, read = group['last-delivered-id'], group['entries-read']
                      local function count(number)
                        redis.pcall('XGROUP', 'SETID', KEYS[1], ARGV[1], last, 'ENTRIESREAD', number)
                      end
                      if group.name == ARGV[1] then
                        if last == stream['last-generated-id'] then
                          if read ~= stream['entries-added'] then count(stream['entries-added']) end
                        elseif read and read < removed
                            and #redis.call('XRANGE', KEYS[1], '-', last, 'COUNT', 1) == 0 then
                          count(removed)
                          return removed - read
                        end
                      end
                    end
                    return 0
                    """);

    /** Returns the field {@code header} of each given entry, or nil. */
    static final Script HEADERS =
            new Script(
                    """
                    local headers = {}
                    for n, id in ipairs(ARGV) do
                      local entry = redis.call('XRANGE', KEYS[1], id, id)[1]
                      local fields = entry and entry[2] or {}
                      headers[n] = false
                      for i = #fields - 1, 1, -2 do
                        if fields[i] == 'header' then headers[n] = fields[i + 1] end
                      end
                    end
                    return headers
                    """);

    /**
     * Returns the number of entries that a group has not acknowledged. Where the server does not
     * know it, they are counted up to a limit; nil beyond that.
     */
    static final Script BACKLOG =
            new Script(
                    """
                    for _, group in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
                      local info = {}
                      for i = 1, #group, 2 do info[group[i]] = group[i + 1] end
                      if info.name == ARGV[1] then
                        local lag = info.lag
                        if not lag then
                          local from = '(' .. info['last-delivered-id']
                          lag = #redis.call('XRANGE', KEYS[1], from, '+', 'COUNT', ARGV[2])
                          if lag == tonumber(ARGV[2]) then return false end
                        end
                        return math.min(lag + info.pending, redis.call('XLEN', KEYS[1]))
                      end
                    end
                    return false
                    """);

    /**
     * Creates a consumer, and its group if necessary; returns the newest id of the stream, and
     * whether the group is new. Without an id for a new group, a missing one gives nil. A stream of
     * another program comes without the key of the limits.
     */
    static final Script JOIN =
            new Script(
                    """
                    local isNew = 0
                    if ARGV[4] ~= '' then
                      local made =
                        redis.pcall('XGROUP', 'CREATE', KEYS[1], ARGV[1], ARGV[4], 'MKSTREAM')
                      if made.err and not string.find(made.err, 'BUSYGROUP') then return made end
                      if not made.err then isNew = 1 end
                    elseif redis.call('EXISTS', KEYS[1]) == 0 then
                      return false
                    end
                    local joined = redis.pcall('XGROUP', 'CREATECONSUMER', KEYS[1], ARGV[1], ARGV[2])
                    if type(joined) == 'table' then
                      if string.find(joined.err, 'NOGROUP') then return false end
                      return joined
                    end
                    if KEYS[2] then
                      redis.call('PERSIST', KEYS[1])
                      redis.call('HSETNX', KEYS[2], ARGV[1], ARGV[3])
                    end
                    local info = redis.call('XINFO', 'STREAM', KEYS[1])
                    for i = 1, #info, 2 do
                      if info[i] == 'last-generated-id' then return {info[i + 1], isNew} end
                    end
                    """);

    /** Acknowledges messages, and trims the entries that every group has processed. */
    static final Script ACKNOWLEDGE =
            new Script(
                    """
                    redis.call('XACK', KEYS[1], unpack(ARGV))
                    local first, millis, number
                    for _, group in ipairs(redis.call('XINFO', 'GROUPS', KEYS[1])) do
                      local info = {}
                      for i = 1, #group, 2 do info[group[i]] = group[i + 1] end
                      local id = info['last-delivered-id']
                      if info.pending > 0 then
                        id = redis.call('XPENDING', KEYS[1], info.name)[2]
                      end
                      local m, n = string.match(id, '(%d+)-(%d+)')
                      m, n = tonumber(m), tonumber(n)
                      if not first or m < millis or (m == millis and n < number) then
                        first, millis, number = id, m, n
                      end
                    end
                    if first then redis.call('XTRIM', KEYS[1], 'MINID', '~', first) end
                    return first
                    """);

    private Scripts() {}
}
