package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Lets owners and admins read and change the number and postal address of one person. */
@ApplicationScoped
class MemberDetailsService {
    private final MemberDetailsStore details;
    private final ListAccess access;
    private final Roster roster;
    private final WeightLedger ledger;
    private final Primary primary;

    MemberDetailsService(
            MemberDetailsStore details,
            ListAccess access,
            Roster roster,
            WeightLedger ledger,
            Primary primary) {
        this.details = details;
        this.access = access;
        this.roster = roster;
        this.ledger = ledger;
        this.primary = primary;
    }

    @Transactional
    MemberDetails find(SpaceKey key, UUID editorId, UUID personId) {
        UUID spaceId = access.require(key, editorId).space().id();
        requireInRegister(spaceId, personId);
        return stored(spaceId, personId);
    }

    @Transactional
    MemberDetails change(SpaceKey key, UUID editorId, UUID personId, MemberDetails change) {
        UUID spaceId = access.require(key, editorId).space().id();
        // The lock keeps the invitation from being accepted during the update.
        ledger.lockExisting(spaceId);
        requireInRegister(spaceId, personId);
        details.store(spaceId, Map.of(personId, change));
        return stored(spaceId, personId);
    }

    private MemberDetails stored(UUID spaceId, UUID personId) {
        return details.findAll(spaceId, List.of(personId))
                .getOrDefault(personId, MemberDetails.NONE);
    }

    private void requireInRegister(UUID spaceId, UUID personId) {
        if (roster.role(spaceId, personId).isEmpty()
                && primary.call(c -> InvitationRows.find(c, personId))
                        .filter(one ->
                                one.spaceId().equals(spaceId)
                                        && one.state() == InvitationState.PENDING
                                        && !one.isOpenLink())
                        .isEmpty()) {
            throw PlatformProblem.NOT_FOUND.exception(
                    "The space has no member and no unanswered personal invitation with this id.");
        }
    }
}
