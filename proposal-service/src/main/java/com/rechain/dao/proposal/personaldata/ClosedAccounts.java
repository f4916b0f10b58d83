package com.rechain.dao.proposal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PersonalDataRemoval;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.draft.DraftService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * Deletes the private data of a closed account: drafts and secret calendar URLs. Comment bans
 * (mutes) are deleted too, because their reasons are about the person. Public content stays,
 * without a name.
 */
@ApplicationScoped
class ClosedAccounts implements PersonalDataRemoval {
    private final DraftService drafts;
    private final Primary primary;

    ClosedAccounts(DraftService drafts, Primary primary) {
        this.drafts = drafts;
        this.primary = primary;
    }

    @Override
    public void remove(UUID personId) {
        drafts.discardAll(personId);
        delete("DELETE FROM muted_member WHERE user_id = ?", personId);
        endAccess(personId);
    }

    @Override
    public void endAccess(UUID personId) {
        delete("DELETE FROM calendar_address WHERE user_id = ?", personId);
    }

    private void delete(String sql, UUID personId) {
        Sql.of(sql, personId).update(primary);
    }
}
