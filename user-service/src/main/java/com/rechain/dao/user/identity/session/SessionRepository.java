package com.rechain.dao.user.identity.session;

import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores sessions and their refresh tokens in the primary database. */
@ApplicationScoped
class SessionRepository implements PanacheRepositoryBase<Session, UUID> {
    private final EntityManager entities;

    SessionRepository(EntityManager entities) {
        this.entities = entities;
    }

    /** The session, locked until this transaction ends. */
    Optional<Session> lock(UUID id) {
        List<?> found =
                entities.createNativeQuery(
                                "SELECT s.* FROM session s WHERE s.id = :id FOR UPDATE",
                                Session.class)
                        .setParameter("id", id)
                        .getResultList();
        return found.stream().map(Session.class::cast).findFirst();
    }

    Optional<RefreshToken> token(RefreshSecret secret) {
        return Optional.ofNullable(entities.find(RefreshToken.class, secret.hash()));
    }

    /**
     * Loads the token again: it may have changed before this transaction held the session's lock.
     */
    void reread(RefreshToken token) {
        entities.refresh(token);
    }

    /** Marks every token of the session that is still valid as rotated at {@code now}. */
    void rotateAll(Session session, Instant now) {
        entities.createQuery(
                        "update RefreshToken t set t.rotatedAt = ?1 where t.sessionId = ?2 and"
                                + " t.rotatedAt is null")
                .setParameter(1, now)
                .setParameter(2, session.id())
                .executeUpdate();
    }

    /** Stores {@code next}, and gives it the refresh tokens of {@code old}. */
    void replaceWith(Session old, Session next) {
        persistAndFlush(next);
        entities.createQuery("update RefreshToken t set t.sessionId = ?1 where t.sessionId = ?2")
                .setParameter(1, next.id())
                .setParameter(2, old.id())
                .executeUpdate();
    }

    void persist(RefreshToken token) {
        entities.persist(token);
    }

    List<Session> findOpen(UUID accountId, Instant now) {
        return list(
                "accountId = ?1 and revokedAt is null and idleExpiresAt > ?2 order by id desc",
                accountId,
                now);
    }

    /** Up to {@code limit} open sessions with ids below {@code before}, newest first. */
    List<Session> findOpen(UUID accountId, Instant now, UUID before, int limit) {
        return find(
                        "accountId = ?1 and revokedAt is null and idleExpiresAt > ?2 and id < ?3"
                                + " order by id desc",
                        accountId,
                        now,
                        before)
                .page(0, limit)
                .list();
    }

    /** Erases the IP addresses and user agents of all sessions of an account. */
    void eraseClients(UUID accountId) {
        update("userAgent = '', address = '' where accountId = ?1", accountId);
    }

    /** Deletes up to 1,000 sessions that expired before {@code instant}, with their tokens. */
    int purgeEndedBefore(Instant instant) {
        return entities.createNativeQuery("DELETE FROM session WHERE expires_at < :end LIMIT 1000")
                .setParameter("end", instant)
                .executeUpdate();
    }
}
