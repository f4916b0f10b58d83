package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.member.MemberChanges;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.session.ended.MemberChangeQuery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Notifies all instances of changed memberships, after the commit and before the response. */
@ApplicationScoped
class MemberChangeAnnouncer implements MemberChangeQuery {
    private static final String CHANGED =
            "SELECT account_id, updated_at FROM membership WHERE updated_at >= ? LIMIT ?";

    private final MemberChanges changes;
    private final Invalidations invalidations;
    private final TransactionSynchronizationRegistry transaction;

    MemberChangeAnnouncer(
            MemberChanges changes,
            Invalidations invalidations,
            TransactionSynchronizationRegistry transaction) {
        this.changes = changes;
        this.invalidations = invalidations;
        this.transaction = transaction;
    }

    /** One transaction's changes. {@code revokes} is true if an active member was changed. */
    private static final class Changed {
        private final Set<UUID> accountIds = new HashSet<>();
        private boolean revokes;
    }

    /** Announces a change of the current transaction after its commit. */
    void announceAfterCommit(@Nullable Membership before, Membership after) {
        Changed pending = pendingChanges();
        pending.accountIds.add(after.accountId());
        pending.revokes |= before != null && before.isActive() && !before.equals(after);
        if (isAdmin(before) != isAdmin(after)) {
            // The overview of a space names its admins.
            invalidations.afterCommit(List.of(Tags.of("space", after.spaceId())));
        }
    }

    private static boolean isAdmin(@Nullable Membership member) {
        return member != null && member.isActive() && member.role().isOwnerOrAdmin();
    }

    @Override
    public Sql since(Instant from, int limit) {
        return Sql.of(CHANGED, from, limit);
    }

    private Changed pendingChanges() {
        if (transaction.getResource(Changed.class) instanceof Changed known) {
            return known;
        }
        Changed fresh = new Changed();
        transaction.putResource(Changed.class, fresh);
        AfterCommit.run(() -> changes.announce(fresh.accountIds, fresh.revokes));
        return fresh;
    }
}
