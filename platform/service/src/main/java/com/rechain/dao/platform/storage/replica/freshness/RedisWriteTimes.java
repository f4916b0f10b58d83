package com.rechain.dao.platform.storage.replica.freshness;

import com.rechain.dao.platform.storage.redis.BestEffortRedis;
import com.rechain.dao.platform.storage.redis.CallBatcher;
import io.vertx.mutiny.redis.client.Command;
import io.vertx.mutiny.redis.client.Request;
import io.vertx.mutiny.redis.client.Response;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Stores in Redis when each caller last wrote, so that all instances know it. */
final class RedisWriteTimes {
    // Times are compared as text of equal length, because Lua's numbers may not be exact.
    private static final String STORE_SCRIPT =
            """
            for i, key in ipairs(KEYS) do
                local known = redis.call('GET', key)
                if not known or known < ARGV[i + 1] then redis.call('SET', key, ARGV[i + 1], 'PX', ARGV[1]) end
            end
            return 1\
            """;

    private final BestEffortRedis redis;
    private final String prefix;
    private final Duration kept;
    private final CallBatcher<Write, Boolean> storeBatcher = new CallBatcher<>(this::store);
    private final CallBatcher<UUID, LastWrite> lookupBatcher = new CallBatcher<>(this::find);

    RedisWriteTimes(BestEffortRedis redis, String service, Duration kept) {
        this.redis = redis;
        this.kept = kept;
        // The braces put all keys into one slot of a Redis Cluster, because they are read together.
        prefix = "dao:" + service + ":{writes}:";
    }

    private record Write(UUID caller, long micros) {}

    /** Stores the time of a caller's write. Completes with whether Redis has stored it. */
    CompletableFuture<Boolean> store(UUID caller, long micros) {
        return storeBatcher.submit(new Write(caller, micros));
    }

    CompletableFuture<LastWrite> find(UUID caller) {
        return lookupBatcher.submit(caller);
    }

    private CompletableFuture<List<Boolean>> store(List<Write> writes) {
        Request request = Request.cmd(Command.EVAL).arg(STORE_SCRIPT).arg(writes.size());
        writes.forEach(write -> request.arg(prefix + write.caller()));
        request.arg(kept.toMillis());
        writes.forEach(write -> request.arg(String.format(Locale.ROOT, "%016d", write.micros())));
        return redis.sendLater(request)
                .thenApply(answer -> Collections.nCopies(writes.size(), answer != null));
    }

    private CompletableFuture<List<LastWrite>> find(List<UUID> callers) {
        Request request = Request.cmd(Command.MGET);
        callers.forEach(caller -> request.arg(prefix + caller));
        return redis.sendLater(request)
                .thenApply(answer ->
                        answer == null
                                ? Collections.nCopies(callers.size(), LastWrite.UNKNOWN)
                                : read(answer, callers.size()));
    }

    private static List<LastWrite> read(Response answer, int count) {
        return IntStream.range(0, count)
                .mapToObj(answer::get)
                .map(micros -> micros == null ? LastWrite.NONE : LastWrite.at(micros.toLong()))
                .toList();
    }
}
