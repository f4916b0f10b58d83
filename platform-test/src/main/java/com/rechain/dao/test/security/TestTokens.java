package com.rechain.dao.test.security;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Creates access tokens like those of user-service. The users need not exist. */
public final class TestTokens {
    /** How long a token is reused. Far below its lifetime, so it stays valid for minutes. */
    private static final Duration REUSE = Duration.ofMinutes(1);

    private static final Map<UUID, Signed> SIGNED = new ConcurrentHashMap<>();

    private record Signed(String token, Instant at) {}

    private TestTokens() {}

    public static String of(UUID userId, String handle) {
        return draft(userId, handle).signed();
    }

    /**
     * A valid token with a handle that is derived from the id. It is cached for a minute, because
     * signing costs more than most requests of a test.
     */
    public static String of(UUID userId) {
        Instant now = Instant.now();
        Signed known = SIGNED.get(userId);
        if (known == null || known.at().plus(REUSE).isBefore(now)) {
            known = new Signed(of(userId, "user-" + userId.toString().substring(24)), now);
            SIGNED.put(userId, known);
        }
        return known.token();
    }

    /** A valid token like the one that the link in a mail about a vote yields. */
    public static String ofBallotLink(UUID userId, UUID proposalId) {
        return draft(userId, "user-" + userId.toString().substring(24))
                .claim("aud", "rechain-dao-api-programs")
                .claim("scope", "ballot")
                .claim("proposal", proposalId.toString())
                .signed();
    }

    /** A valid token like the one that the link in the notice of a meeting yields. */
    public static String ofMeetingLink(UUID userId, UUID spaceId, UUID meetingId) {
        return draft(userId, "user-" + userId.toString().substring(24))
                .claim("aud", "rechain-dao-api-programs")
                .claim("scope", "meeting")
                .claim("space", spaceId.toString())
                .claim("meeting", meetingId.toString())
                .signed();
    }

    /** A draft of a valid token, which a test can change before it is signed. */
    public static TokenDraft draft(UUID userId, String handle) {
        return TokenDraft.valid(userId, handle);
    }

    /** The key set that verifies these tokens. */
    public static String jwks() {
        return "{\"keys\":[" + SigningKey.trusted().jwk() + "]}";
    }
}
