package com.rechain.dao.platform.cache.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import io.vertx.mutiny.core.buffer.Buffer;
import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.PUT;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The shared tier of the caches, in Redis. A "stamp" is the time of a tag's last invalidation. The
 * service works without Redis: a failed read counts as a miss, and a failed invalidation is sent
 * again later.
 */
@ApplicationScoped
public class RedisStore {
    // Longer than the lifetime of any entry.
    private static final Duration STAMP_TTL = Duration.ofHours(2);
    // Longer than a load takes, but short enough for others to wait if the loading instance dies.
    private static final Duration LEASE = Duration.ofSeconds(1);

    // An entry consists of a version of 16 digits, one byte that says whether there is a value, and
    // the value. Versions are compared as text of equal length, because Lua's numbers may not be
    // exact.
    private static final int VERSION_LENGTH = 16;
    private static final byte ABSENT = '0';
    private static final byte PRESENT = '1';
    private static final String STAMP =
            """
            local stamp = redis.call('GET', KEYS[1])
            if not stamp then
                stamp = ARGV[1]
                redis.call('SET', KEYS[1], stamp, 'PX', ARGV[2])
            end
            """;
    private static final String ASK_STAMP = STAMP + "return stamp";
    private static final String FIND =
            STAMP
                    + """
                    local held = redis.call('GET', KEYS[2])
                    if held and #held > 16 then
                        local version = string.sub(held, 1, 16)
                        if version > stamp and version > ARGV[3] then return {stamp, held} end
                    end
                    if redis.call('SET', KEYS[3], '1', 'NX', 'PX', ARGV[4]) then return {stamp, false, 1} end
                    return {stamp, false, 0}\
                    """;
    private static final String PUT =
            """
            redis.call('DEL', KEYS[2])
            local held = redis.call('GETRANGE', KEYS[1], 0, 15)
            if #held == 16 and held >= ARGV[1] then return 0 end
            redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
            return 1\
            """;
    // An invalidation is published twice: with its number, and then plain for older releases.
    private static final String INVALIDATE =
            """
            local dead = redis.call('GET', KEYS[1])
            if not dead or dead < ARGV[1] then redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) end
            redis.call('PUBLISH', ARGV[3], ARGV[4])
            redis.call('PUBLISH', ARGV[3], ARGV[5])
            if ARGV[6] ~= '' then redis.call('PUBLISH', ARGV[6], ARGV[7]) end
            return 1\
            """;

    private static final String PUBLISH =
            """
            for i = 1, #ARGV, 3 do
                redis.call('PUBLISH', ARGV[i], ARGV[i + 1])
                redis.call('PUBLISH', ARGV[i], ARGV[i + 2])
            end
            return 1\
            """;

    private final BestEffortRedis redis;
    private final UnsentInvalidations unsent = new UnsentInvalidations();

    public RedisStore(BestEffortRedis redis) {
        this.redis = redis;
    }

    /** The result of looking up a key in Redis. */
    public sealed interface RedisLookup {
        /** A cached entry; {@code value} is empty if the source has no value for the key. */
        record StoredEntry(long version, Optional<byte[]> value) implements RedisLookup {}

        /** No entry: the caller must load it. {@code stamp} is the last invalidation of its tag. */
        record Missing(long stamp) implements RedisLookup {}

        /** No entry, but another instance is loading it. */
        record BeingLoaded(long stamp) implements RedisLookup {}

        /** Redis does not answer. */
        record NoAnswer() implements RedisLookup {}
    }

    /**
     * Finds an entry that is newer than {@code required} and than the stamp of its first tag. If
     * Redis has no stamp, stores the given default. On a miss, tries to take the lease for loading.
     */
    public RedisLookup find(RedisKeys.Entry keys, long required, long defaultStamp) {
        Response found =
                redis.send(
                        Request.cmd(Command.EVAL)
                                .arg(FIND)
                                .arg(3)
                                .arg(keys.stamp())
                                .arg(keys.value())
                                .arg(keys.lease())
                                .arg(version(defaultStamp))
                                .arg(STAMP_TTL.toMillis())
                                .arg(version(required))
                                .arg(LEASE.toMillis()));
        if (found == null) {
            return new RedisLookup.NoAnswer();
        }
        byte[] stored = found.get(1) == null ? new byte[0] : found.get(1).toBuffer().getBytes();
        long stamp = found.get(0).toLong();
        if (stored.length > VERSION_LENGTH) {
            return decode(stored);
        }
        return found.size() > 2 && found.get(2).toInteger() == 1
                ? new RedisLookup.Missing(stamp)
                : new RedisLookup.BeingLoaded(stamp);
    }

    /**
     * The last invalidation of the tag whose stamp is under {@code key}; empty if Redis does not
     * answer.
     */
    public Optional<Long> stamp(String key, long defaultStamp) {
        return Optional.ofNullable(
                        redis.send(
                                Request.cmd(Command.EVAL)
                                        .arg(ASK_STAMP)
                                        .arg(1)
                                        .arg(key)
                                        .arg(version(defaultStamp))
                                        .arg(STAMP_TTL.toMillis())))
                .map(Response::toLong);
    }

    /**
     * Stores a value unless there is a newer one, and ends the lease, so that other instances can
     * read it.
     */
    public void put(RedisKeys.Entry keys, long version, Optional<byte[]> value, Duration ttl) {
        redis.send(
                Request.cmd(Command.EVAL)
                        .arg(PUT)
                        .arg(2)
                        .arg(keys.value())
                        .arg(keys.lease())
                        .arg(version(version))
                        .arg(Buffer.buffer(encode(version, value)))
                        .arg(ttl.toMillis()));
    }

    /** Ends the lease without a value, so that another instance can load it. */
    void releaseLease(RedisKeys.Entry keys) {
        redis.send(Request.cmd(Command.DEL).arg(keys.lease()));
    }

    /**
     * Invalidates the tag's entries up to the version, and notifies the other instances and the
     * edge. Returns false if Redis is down; the invalidation is then retried later.
     */
    public boolean invalidate(InvalidationCommand invalidation) {
        unsent.remember(invalidation);
        return sendInvalidation(invalidation);
    }

    public void sendUnsent() {
        unsent.sendAll(this::sendInvalidation);
    }

    /**
     * Queues the recent invalidations again, because the new Redis server may lack them after a
     * failover.
     */
    public void requeueRecent() {
        unsent.requeueRecent();
    }

    /** Publishes changes to the other instances. If Redis is down, they are retried later. */
    public void publish(List<InvalidationCommand> changes) {
        if (changes.isEmpty()) {
            return;
        }
        // The key only chooses a node of a cluster.
        Request request =
                Request.cmd(Command.EVAL).arg(PUBLISH).arg(1).arg(changes.getFirst().stampKey());
        long[] numbers = new long[changes.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = addMessages(request, changes.get(i));
        }
        boolean isSent = redis.send(request) != null;
        for (int i = 0; i < numbers.length; i++) {
            endAttempt(changes.get(i), numbers[i], isSent);
        }
    }

    private boolean sendInvalidation(InvalidationCommand invalidation) {
        Request request =
                Request.cmd(Command.EVAL)
                        .arg(INVALIDATE)
                        .arg(1)
                        .arg(invalidation.stampKey())
                        .arg(version(invalidation.message().version()))
                        .arg(STAMP_TTL.toMillis());
        long number = addMessages(request, invalidation);
        request.arg(invalidation.edgeChannel().orElse("")).arg(invalidation.message().tag());
        boolean isSent = redis.send(request) != null;
        endAttempt(invalidation, number, isSent);
        return isSent;
    }

    /** Adds the channel, the numbered message and the plain one. Returns the number. */
    private static long addMessages(Request request, InvalidationCommand change) {
        String text = change.message().write();
        long number = change.numbers().take();
        request.arg(change.channel()).arg(change.numbers().label(number, text)).arg(text);
        return number;
    }

    /** Queues a failed message for a retry, and withdraws its number, so that it is no gap. */
    private void endAttempt(InvalidationCommand change, long number, boolean isSent) {
        if (!isSent && unsent.add(change)) {
            change.numbers().withdraw(number);
        } else {
            change.numbers().finish(number);
        }
    }

    private static byte[] encode(long version, Optional<byte[]> value) {
        byte[] prefix = version(version).getBytes(US_ASCII);
        byte[] body = value.orElse(new byte[0]);
        byte[] encoded = Arrays.copyOf(prefix, VERSION_LENGTH + 1 + body.length);
        encoded[VERSION_LENGTH] = value.isPresent() ? PRESENT : ABSENT;
        System.arraycopy(body, 0, encoded, VERSION_LENGTH + 1, body.length);
        return encoded;
    }

    private static RedisLookup.StoredEntry decode(byte[] stored) {
        Optional<byte[]> value =
                stored[VERSION_LENGTH] == ABSENT
                        ? Optional.empty()
                        : Optional.of(
                                Arrays.copyOfRange(stored, VERSION_LENGTH + 1, stored.length));
        long version = Long.parseLong(new String(stored, 0, VERSION_LENGTH, US_ASCII));
        return new RedisLookup.StoredEntry(version, value);
    }

    private static String version(long micros) {
        return String.format(Locale.ROOT, "%016d", micros);
    }
}
