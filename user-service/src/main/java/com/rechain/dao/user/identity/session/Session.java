package com.rechain.dao.user.identity.session;

import com.rechain.dao.user.shared.web.Client;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One sign-in on one device. All refresh tokens issued for it belong to this session. Changed only
 * under its row lock.
 */
@Entity
@Table(name = "session")
class Session {
    @Id private UUID id;

    @Column(name = "account_id")
    private UUID accountId;

    @Column(name = "user_agent")
    private String userAgent;

    @Column private String address;

    /** The sequence number of the session's newest refresh token, from 1. */
    @Column private long generation;

    @Column(name = "created_at")
    private Instant createdAt;

    @Column(name = "last_used_at")
    private Instant lastUsedAt;

    @Column(name = "idle_expires_at")
    private Instant idleExpiresAt;

    @Column(name = "expires_at")
    private Instant expiresAt;

    @Column(name = "revoked_at")
    private @Nullable Instant revokedAt;

    @Enumerated(EnumType.STRING)
    @Column(name = "revoked_because")
    private @Nullable EndReason revokedBecause;

    @Column(name = "password_confirmed_at")
    private @Nullable Instant passwordConfirmedAt;

    /** For Hibernate only. */
    protected Session() {}

    static Session start(
            UUID id,
            UUID accountId,
            Client client,
            Instant now,
            Duration lifetime,
            SessionConfig config) {
        Session session = new Session();
        session.id = id;
        session.accountId = accountId;
        session.generation = 1;
        session.createdAt = now;
        session.expiresAt = now.plus(lifetime);
        session.recordUse(client, now, config);
        return session;
    }

    /** The same sign-in under another id and account. */
    Session copyFor(UUID newId, UUID newAccountId) {
        Session copy = new Session();
        copy.id = newId;
        copy.accountId = newAccountId;
        copy.userAgent = userAgent;
        copy.address = address;
        copy.generation = generation;
        copy.createdAt = createdAt;
        copy.lastUsedAt = lastUsedAt;
        copy.idleExpiresAt = idleExpiresAt;
        copy.expiresAt = expiresAt;
        copy.passwordConfirmedAt = passwordConfirmedAt;
        return copy;
    }

    /** Increments the generation for the next refresh token, and records the use. */
    void rotate(Client client, Instant now, SessionConfig config) {
        generation++;
        recordUse(client, now, config);
    }

    private void recordUse(Client client, Instant now, SessionConfig config) {
        userAgent = client.userAgent();
        address = client.address();
        lastUsedAt = now;
        Instant idleEnd = now.plus(config.idle());
        idleExpiresAt = idleEnd.isBefore(expiresAt) ? idleEnd : expiresAt;
    }

    /** Ends the session. Repeating it changes nothing. */
    void revoke(EndReason reason, Instant now) {
        if (revokedAt == null) {
            revokedAt = now;
            revokedBecause = reason;
        }
    }

    void confirmPassword(Instant now) {
        passwordConfirmedAt = now;
    }

    /** Whether the user signed in or re-entered the password after {@code instant}. */
    boolean isAuthenticatedSince(Instant instant) {
        return createdAt.isAfter(instant)
                || (passwordConfirmedAt != null && passwordConfirmedAt.isAfter(instant));
    }

    boolean isOpenAt(Instant now) {
        return revokedAt == null && now.isBefore(idleExpiresAt);
    }

    boolean isRevoked() {
        return revokedAt != null;
    }

    UUID id() {
        return id;
    }

    UUID accountId() {
        return accountId;
    }

    long generation() {
        return generation;
    }

    Client client() {
        return new Client(address, userAgent);
    }

    Instant idleExpiresAt() {
        return idleExpiresAt;
    }

    SessionView view(UUID current) {
        return new SessionView(
                id, id.equals(current), userAgent, address, createdAt, lastUsedAt, idleExpiresAt);
    }
}
