package com.rechain.dao.platform.cache.response;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.rechain.dao.platform.cache.spec.Codec;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.time.Micros;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A response as bytes that are ready to send, as public caches keep it.
 *
 * @param validUntil when the response expires, because a state that it shows changes with time
 * @param scope the space that it belongs to; access to that space is checked for each reader
 * @param etag the strong entity tag of {@code json}, with its quotes
 * @param gzip {@code json} compressed by gzip; empty if that does not make it smaller
 * @param brotli {@code json} compressed by Brotli, or empty
 */
@SuppressWarnings("ArrayRecordComponent") // the bytes are shared on purpose, read-only
public record PreparedResponse(
        Instant validUntil, UUID scope, String etag, byte[] json, byte[] gzip, byte[] brotli) {
    /** The scope of responses about all public spaces. */
    public static final UUID EVERYWHERE = new UUID(0, 0);

    /**
     * The expiry of responses that do not depend on the time. Far in the future, but still a value
     * that a column can store.
     */
    public static final Instant FOREVER = Instant.parse("9000-01-01T00:00:00Z");

    public static final Codec<PreparedResponse> CODEC =
            new Codec<>(PreparedResponse::toBytes, PreparedResponse::fromBytes);

    private static final byte[] NONE = {};

    /** An uncompressed response. Responses that only some callers may read are not compressed. */
    public static PreparedResponse plain(Instant validUntil, UUID scope, String etag, byte[] json) {
        return new PreparedResponse(validUntil, scope, etag, json, NONE, NONE);
    }

    /** The same response, with its compressed forms added. For responses that everyone may read. */
    public PreparedResponse compressed() {
        return new PreparedResponse(
                validUntil, scope, etag, json, Compression.gzip(json), Compression.brotli(json));
    }

    /** The smallest available encoding that a caller with this {@code Accept-Encoding} accepts. */
    public Encoding encodingFor(@Nullable String acceptEncoding) {
        for (Encoding encoding : Encoding.values()) {
            if (bytes(encoding).length > 0 && encoding.isAccepted(acceptEncoding)) {
                return encoding;
            }
        }
        return Encoding.IDENTITY;
    }

    /** The bytes in {@code encoding}; empty if the response does not have it. */
    public byte[] bytes(Encoding encoding) {
        return switch (encoding) {
            case BROTLI -> brotli;
            case GZIP -> gzip;
            case IDENTITY -> json;
        };
    }

    byte[] toBytes() {
        byte[] tag = etag.getBytes(US_ASCII);
        int head = Long.BYTES + 16 + 1 + tag.length + 2 * Integer.BYTES;
        return ByteBuffer.allocate(head + json.length + gzip.length + brotli.length)
                .putLong(Micros.of(validUntil))
                .put(Ids.toBytes(scope))
                .put((byte) tag.length)
                .put(tag)
                .putInt(gzip.length)
                .putInt(brotli.length)
                .put(gzip)
                .put(brotli)
                .put(json)
                .array();
    }

    static PreparedResponse fromBytes(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Instant validUntil = Micros.toInstant(buffer.getLong());
        UUID scope = Ids.fromBytes(next(buffer, 16));
        String etag = new String(next(buffer, buffer.get()), US_ASCII);
        int gzipLength = buffer.getInt();
        int brotliLength = buffer.getInt();
        byte[] gzip = next(buffer, gzipLength);
        byte[] brotli = next(buffer, brotliLength);
        return new PreparedResponse(
                validUntil, scope, etag, next(buffer, buffer.remaining()), gzip, brotli);
    }

    private static byte[] next(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }
}
