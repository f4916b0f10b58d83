package com.rechain.dao.platform.storage.idempotency;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request that its caller may safely repeat.
 *
 * @param scopeId usually the id of the space or proposal; keys are unique per caller and scope
 * @param key the caller's {@code Idempotency-Key}, or null if the request has none
 * @param hash the SHA-256 of the operation and its body; the same key must always come with the
 *     same hash
 */
@SuppressWarnings("ArrayRecordComponent") // never modified, and compared by MessageDigest
public record IdempotentRequest(UUID scopeId, UUID callerId, @Nullable String key, byte[] hash) {
    public static final String HEADER = "Idempotency-Key";

    private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{1,255}");
    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .findAndAddModules()
                    .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                    .build();

    /**
     * The request {@code operation} (method and path) with {@code body}, made by {@code callerId}.
     *
     * @throws ProblemException {@code malformed-request} if the key is not 1 to 255 visible ASCII
     *     characters
     */
    public static IdempotentRequest of(
            UUID scopeId,
            UUID callerId,
            @Nullable String key,
            String operation,
            @Nullable Object body) {
        if (key != null && !KEY.matcher(key).matches()) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("The idempotency key is malformed.")
                            .because(HEADER, "form", "must be 1 to 255 visible ASCII characters"));
        }
        return new IdempotentRequest(scopeId, callerId, key, hash(operation, body));
    }

    private static byte[] hash(String operation, @Nullable Object body) {
        MessageDigest digest = Digests.sha256();
        digest.update(operation.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
        return digest.digest(UncheckedJson.bytes(JSON, body));
    }
}
