package com.rechain.dao.platform.storage.sql;

import com.rechain.dao.platform.id.Ids;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Divides all aggregates (entities such as a space or a proposal) into sixteen slots, so that a
 * slot is never split between shards. This holds if Vitess shards a schema by {@code xxhash} of the
 * aggregate into 2, 4, 8 or 16 equal shards. All slots with the same remainder by the number of
 * shards are on the same shard, too. Tables store the slot in a column named {@code lane}.
 *
 * <p>A slot is the first four bits of the hash in reversed order; Vitess's {@code reverse_bits} of
 * it leads back to the same shard. On a single primary, slots only spread the aggregates evenly.
 */
public final class ShardSlot {
    public static final int COUNT = 16;

    // Constants of xxHash64 by Yann Collet. The hash is computed for the 16 bytes of an id, with
    // seed 0.
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME_5 = 0x27D4EB2F165667C5L;

    private ShardSlot() {}

    /**
     * The slot of an aggregate, from 0 to 15. It must be the same in every version of every
     * service.
     */
    public static int of(UUID aggregateId) {
        int firstOfRange = (int) (hash(aggregateId) >>> 4) & 0xF;
        return Integer.reverse(firstOfRange) >>> (Integer.SIZE - 4);
    }

    /** An SQL list of the slots for one of several workers: {@code slot % parts == part}. */
    public static String list(int part, int parts) {
        return IntStream.range(0, COUNT)
                .filter(slot -> slot % parts == part)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /**
     * The xxHash64 of an id. Vitess reads its bytes starting with the lowest, so that byte decides
     * the shard first.
     */
    static long hash(UUID id) {
        ByteBuffer bytes = ByteBuffer.wrap(Ids.toBytes(id)).order(ByteOrder.LITTLE_ENDIAN);
        long hash = PRIME_5 + Long.BYTES * 2;
        for (int half = 0; half < 2; half++) {
            hash ^= Long.rotateLeft(bytes.getLong() * PRIME_2, 31) * PRIME_1;
            hash = Long.rotateLeft(hash, 27) * PRIME_1 + PRIME_4;
        }
        hash = (hash ^ hash >>> 33) * PRIME_2;
        hash = (hash ^ hash >>> 29) * PRIME_3;
        return hash ^ hash >>> 32;
    }
}
