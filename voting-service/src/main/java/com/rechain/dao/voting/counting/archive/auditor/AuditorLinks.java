package com.rechain.dao.voting.counting.archive.auditor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.PUT;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps the one auditor's link that a vote can have. It asks the primary, so an end holds at once.
 */
@ApplicationScoped
public class AuditorLinks {
    private static final Duration LIFETIME = Duration.ofDays(90);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String PUT =
            """
            INSERT INTO auditor_link (proposal_id, secret_hash, expires_at) VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE secret_hash = VALUES(secret_hash), expires_at = VALUES(expires_at)\
            """;
    private static final String FIND =
            "SELECT expires_at FROM auditor_link WHERE proposal_id = ? AND expires_at > ?";
    private static final String END = "DELETE FROM auditor_link WHERE proposal_id = ?";

    private final Primary primary;
    private final Clock clock;

    AuditorLinks(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /** Whether this is the secret of the vote's link. */
    public boolean admits(UUID proposalId, String secret) {
        return expiry(
                        Sql.of(FIND)
                                .with(proposalId, clock.instant())
                                .add(" AND secret_hash = ?", (Object) hash(secret)))
                .isPresent();
    }

    AuditorLinkView find(UUID proposalId) {
        return new AuditorLinkView(
                expiry(Sql.of(FIND).with(proposalId, clock.instant())).orElse(null), null);
    }

    /** Makes a link in place of the one before. */
    AuditorLinkView make(UUID proposalId) {
        byte[] random = new byte[24];
        RANDOM.nextBytes(random);
        String secret = Base64.getUrlEncoder().encodeToString(random);
        Instant expiresAt = clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS);
        primary.call(connection ->
                Sql.of(PUT).with(proposalId, hash(secret), expiresAt).update(connection));
        return new AuditorLinkView(expiresAt, "/p/" + proposalId + "/auditor#" + secret);
    }

    AuditorLinkView end(UUID proposalId) {
        primary.call(connection -> Sql.of(END).with(proposalId).update(connection));
        return new AuditorLinkView(null, null);
    }

    private Optional<Instant> expiry(Sql query) {
        return primary.call(connection -> query.first(connection, row -> Columns.instant(row, 1)));
    }

    private static byte[] hash(String secret) {
        return Sha256.of(secret.getBytes(UTF_8));
    }
}
