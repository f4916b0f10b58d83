package com.rechain.dao.platform.id;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Makes ids for everything that is stored: UUIDs of version 7 (RFC 9562), so that new keys sort
 * last.
 */
public final class Ids {
    /** Sorts before every id: the cursor for the first page of an ascending list. */
    public static final UUID BEFORE_ALL = new UUID(0, 0);

    /** Sorts after every id: the cursor for the first page of a descending list. */
    public static final UUID AFTER_ALL = new UUID(-1, -1);

    private static final TimeBasedEpochGenerator GENERATOR = Generators.timeBasedEpochGenerator();

    private Ids() {}

    /** A new id. Ids that one process makes in different milliseconds sort by time. */
    public static UUID next() {
        return GENERATOR.generate();
    }

    /** The 16 bytes of {@code id} in the order in which a {@code BINARY(16)} column sorts them. */
    public static byte[] toBytes(UUID id) {
        return ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    /**
     * The inverse of {@link #toBytes}.
     *
     * @throws IllegalArgumentException if there are not exactly 16 bytes
     */
    public static UUID fromBytes(byte[] bytes) {
        if (bytes.length != 16) {
            throw new IllegalArgumentException("an id has 16 bytes, not " + bytes.length);
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new UUID(buffer.getLong(), buffer.getLong());
    }
}
