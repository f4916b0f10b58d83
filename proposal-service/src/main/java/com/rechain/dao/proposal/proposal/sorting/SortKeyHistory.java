package com.rechain.dao.proposal.proposal.sorting;

import com.rechain.dao.platform.id.Ids;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.UUID;

/**
 * Keeps the previous sort keys of proposals for a day. Lists use them to show each proposal exactly
 * once, even if its sort key changes while a user is turning pages.
 */
@ApplicationScoped
public class SortKeyHistory {
    private static final String INCREMENT_CHANGE_NUMBER =
            "UPDATE proposal_sort_counter SET last_change = last_change + 1 WHERE id = 1";
    private static final String INSERT =
            """
            INSERT INTO proposal_sort_history (change_number, proposal_id, listed_at, ends_at, changed_at)
            VALUES ((SELECT last_change FROM proposal_sort_counter WHERE id = 1), :proposal, :listedAt, :endsAt, :now)\
            """;

    private final EntityManager entities;

    SortKeyHistory(EntityManager entities) {
        this.entities = entities;
    }

    /**
     * Stores {@code before} if the sort keys have changed. Call this last in a transaction. Changes
     * are numbered in the order of their commits, so the next change waits until this one is
     * committed.
     */
    @Transactional(TxType.MANDATORY)
    public void recordIfChanged(UUID proposalId, SortKeys before, SortKeys after, Instant now) {
        if (before.equals(after)) {
            return;
        }
        entities.createNativeQuery(INCREMENT_CHANGE_NUMBER).executeUpdate();
        entities.createNativeQuery(INSERT)
                .setParameter("proposal", Ids.toBytes(proposalId))
                .setParameter("listedAt", before.listedAt())
                .setParameter("endsAt", before.endsAt())
                .setParameter("now", now)
                .executeUpdate();
    }
}
