package com.rechain.dao.voting.counting.archive.auditor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the secret links by which auditors read results without an account; a vote or meeting has
 * at most one. Reads use the primary, so a revocation takes effect at once.
 */
@ApplicationScoped
class AuditorLinks {
    private static final Duration LIFETIME = Duration.ofDays(90);
    private static final String PUT =
            """
            INSERT INTO auditor_link (proposal_id, secret_hash, expires_at, space_id, kind, period_from, period_until)
            VALUES (?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE secret_hash = VALUES(secret_hash), expires_at = VALUES(expires_at), space_id = VALUES(space_id)\
            """;
    private static final String FIND =
            """
            SELECT link.proposal_id, link.space_id, box.space_id, link.kind, link.period_from, link.period_until, link.expires_at, box.title
            FROM auditor_link link LEFT JOIN box ON box.proposal_id = link.proposal_id
            WHERE link.expires_at > ?\
            """;
    private static final String DELETE_LINK = "DELETE FROM auditor_link WHERE proposal_id = ?";

    private final Primary primary;
    private final Clock clock;

    AuditorLinks(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * A link that has not expired.
     *
     * @param title the title of its vote; null for other scopes, or if the box has no title
     */
    record Link(AuditScope scope, Instant expiresAt, @Nullable String title) {}

    Optional<Link> findBySecret(String secret) {
        return find(" AND link.secret_hash = ?", hash(secret)).stream().findFirst();
    }

    Optional<Link> findById(UUID id) {
        return find(" AND link.proposal_id = ?", id).stream().findFirst();
    }

    /** The links of a space, the newest first. */
    List<Link> ofSpace(UUID spaceId) {
        return Stream.concat(
                        find(" AND link.space_id = ?", spaceId).stream(),
                        find(" AND link.space_id IS NULL AND box.space_id = ?", spaceId).stream())
                .sorted(Comparator.comparing(Link::expiresAt).reversed())
                .toList();
    }

    /** The expiry time of a link that is created now. */
    Instant nextExpiry() {
        return clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Creates a link, replacing any earlier link of the same vote or meeting. */
    AuditorLinkView create(AuditScope scope) {
        byte[] random = RandomBytes.next(24);
        String secret = Base64.getUrlEncoder().encodeToString(random);
        Instant expiresAt = nextExpiry();
        AuditScope.Period period = scope.period();
        Sql put =
                Sql.of(PUT, scope.id(), hash(secret), expiresAt, scope.spaceId(), scope.kind())
                        .with(
                                period == null ? null : period.from(),
                                period == null ? null : period.until());
        put.update(primary);
        return new AuditorLinkView(expiresAt, scope.page() + "#" + secret);
    }

    void revoke(UUID id) {
        Sql.of(DELETE_LINK, id).update(primary);
    }

    private List<Link> find(String condition, Object value) {
        return Sql.of(FIND, clock.instant())
                .add(condition, value)
                .list(primary, AuditorLinks::read);
    }

    private static Link read(ResultSet row) throws SQLException {
        UUID spaceId = Columns.idOrNull(row, 2);
        Instant from = Columns.instantOrNull(row, 5);
        return new Link(
                new AuditScope(
                        Columns.id(row, 1),
                        spaceId == null ? Columns.id(row, 3) : spaceId,
                        AuditScope.Kind.valueOf(row.getString(4)),
                        from == null ? null : new AuditScope.Period(from, Columns.instant(row, 6)),
                        spaceId != null),
                Columns.instant(row, 7),
                row.getString(8));
    }

    private static byte[] hash(String secret) {
        return Sha256.of(secret.getBytes(UTF_8));
    }
}
