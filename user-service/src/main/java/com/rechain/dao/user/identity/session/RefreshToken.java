package com.rechain.dao.user.identity.session;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored refresh token. Only its hash is kept: a copy of the database is not enough to sign in.
 */
@Entity
@Table(name = "refresh_token")
class RefreshToken {
    @Id
    @Column(name = "token_hash")
    private byte[] tokenHash;

    @Column(name = "session_id")
    private UUID sessionId;

    @Column private long generation;

    @Column(name = "issued_at")
    private Instant issuedAt;

    /** When a newer token replaced this one; null while it is the newest of its session. */
    @Column(name = "rotated_at")
    private @Nullable Instant rotatedAt;

    /** For Hibernate only. */
    protected RefreshToken() {}

    RefreshToken(RefreshSecret secret, Session session, Instant now) {
        tokenHash = secret.hash();
        sessionId = session.id();
        generation = session.generation();
        issuedAt = now;
    }

    UUID sessionId() {
        return sessionId;
    }

    @Nullable Instant rotatedAt() {
        return rotatedAt;
    }
}
