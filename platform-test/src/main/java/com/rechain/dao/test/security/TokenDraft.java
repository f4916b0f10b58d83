package com.rechain.dao.test.security;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A draft of an access token. It is valid until a test changes a header or a claim. */
public record TokenDraft(Map<String, Object> headers, Map<String, Object> claims, SigningKey key) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    static TokenDraft valid(UUID userId, String handle) {
        Instant now = Instant.now();
        SigningKey key = SigningKey.trusted();
        Map<String, Object> headers = Map.of("alg", "RS256", "typ", "at+jwt", "kid", key.id());
        Map<String, Object> claims =
                Map.of(
                        "iss", "https://rechain-dao",
                        "aud", "rechain-dao-api",
                        "sub", userId.toString(),
                        "sid", UUID.randomUUID().toString(),
                        "preferred_username", handle,
                        "iat", now.getEpochSecond(),
                        "exp", now.plus(LIFETIME).getEpochSecond(),
                        "jti", UUID.randomUUID().toString());
        return new TokenDraft(headers, claims, key);
    }

    /** Changes a header, or removes it if {@code value} is null. */
    public TokenDraft header(String name, @Nullable Object value) {
        return new TokenDraft(changed(headers, name, value), claims, key);
    }

    /** Changes a claim, or removes it if {@code value} is null. */
    public TokenDraft claim(String name, @Nullable Object value) {
        return new TokenDraft(headers, changed(claims, name, value), key);
    }

    /** Makes the token expire {@code ago} before now. */
    public TokenDraft expired(Duration ago) {
        Instant end = Instant.now().minus(ago);
        return claim("iat", end.minus(LIFETIME).getEpochSecond())
                .claim("exp", end.getEpochSecond());
    }

    /** Uses another key for the signature. The key id in the headers stays the same. */
    public TokenDraft signedBy(SigningKey other) {
        return new TokenDraft(headers, claims, other);
    }

    /** The token in compact form, signed with the key of this draft. */
    public String signed() {
        String content = content();
        return content + "." + base64Url(key.sign(content.getBytes(StandardCharsets.US_ASCII)));
    }

    /** The token in compact form with an empty signature. */
    public String unsigned() {
        return content() + ".";
    }

    private String content() {
        return base64Url(UncheckedJson.bytes(JSON, headers))
                + "."
                + base64Url(UncheckedJson.bytes(JSON, claims));
    }

    private static Map<String, Object> changed(
            Map<String, Object> before, String name, @Nullable Object value) {
        Map<String, Object> after = new LinkedHashMap<>(before);
        if (value == null) {
            after.remove(name);
        } else {
            after.put(name, value);
        }
        return after;
    }

    private static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
