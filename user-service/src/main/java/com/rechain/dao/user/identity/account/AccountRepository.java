package com.rechain.dao.user.identity.account;

import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores accounts in the primary database. */
@ApplicationScoped
class AccountRepository implements PanacheRepositoryBase<Account, UUID> {
    /** Waits for sign-ins in progress, and blocks new ones until the transaction ends. */
    void lock(UUID id) {
        rows("SELECT id FROM account WHERE id = :id FOR UPDATE", id);
    }

    /**
     * Returns whether the account is active. If so, takes a shared lock that keeps it active until
     * the transaction ends.
     */
    boolean lockIfActive(UUID id) {
        // MariaDB has no FOR SHARE; both databases accept this older form.
        return !rows(
                        "SELECT id FROM account WHERE id = :id AND status = 'ACTIVE' LOCK IN SHARE MODE",
                        id)
                .isEmpty();
    }

    /** Untyped on purpose: with {@code byte[]}, Hibernate would cache a new plan per call. */
    private List<?> rows(String sql, UUID id) {
        return getEntityManager().createNativeQuery(sql).setParameter("id", id).getResultList();
    }

    /** Filters {@code handles} to the ones in use. Loads no entity. */
    List<String> takenHandles(List<String> handles) {
        return getEntityManager()
                .createQuery("select a.handle from Account a where a.handle in ?1", String.class)
                .setParameter(1, handles)
                .getResultList();
    }

    Optional<Account> findByEmailKey(String emailKey) {
        return find("emailKey", emailKey).firstResultOptional();
    }

    List<Account> withEmailKeys(List<String> emailKeys) {
        return list("emailKey in ?1", emailKeys);
    }

    /** The ids of the accounts with one of these normalized email addresses. Loads no entity. */
    List<UUID> idsWithEmailKeys(List<String> emailKeys) {
        return getEntityManager()
                .createQuery("select a.id from Account a where a.emailKey in ?1", UUID.class)
                .setParameter(1, emailKeys)
                .getResultList();
    }
}
