package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.register.MembershipMoveStep;
import com.rechain.dao.user.spaces.core.register.ReservedMembership;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessMembers;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Moves the membership of a person who could not sign in to their real account, with its weight,
 * details and received delegations. The old account keeps its name for earlier votes and minutes,
 * and is closed when the new one is.
 */
@ApplicationScoped
class MembershipMoves implements AccountClosingStep, PersonalData {
    private static final String SET_SUCCESSOR = "UPDATE account SET successor_id = ? WHERE id = ?";
    private static final String MOVE_INVITATIONS =
            "UPDATE invitation SET answered_by = ? WHERE answered_by = ? AND state = 'ACCEPTED'";
    private static final String PREDECESSOR_ACCOUNTS =
            "SELECT id, home_space_id, display_name FROM account WHERE successor_id = ? AND id > ? ORDER BY id LIMIT 500";
    private static final String CLEAR_SUCCESSOR =
            "UPDATE account SET successor_id = NULL WHERE successor_id = ?";

    private final List<MembershipMoveStep> steps;
    private final AddresslessMembers members;
    private final MemberDetailsStore details;
    private final AccountService accounts;
    private final Roster roster;
    private final RosterChanges changes;
    private final Primary primary;

    MembershipMoves(
            @All List<MembershipMoveStep> steps,
            AddresslessMembers members,
            MemberDetailsStore details,
            AccountService accounts,
            Roster roster,
            RosterChanges changes,
            Primary primary) {
        this.steps = steps;
        this.members = members;
        this.details = details;
        this.accounts = accounts;
        this.roster = roster;
        this.changes = changes;
        this.primary = primary;
    }

    /** The id and the name under which the person was a member of a space before. */
    record EarlierMember(UUID id, UUID spaceId, String name) {}

    /** Needs the roster lock. The number of members does not grow, so no limit applies. */
    void move(
            ReservedMembership kept, UUID accountId, SpaceRole role, RosterChanges.Reason reason) {
        UUID spaceId = kept.spaceId();
        UUID from = kept.memberId();
        Instant now = reason.effectiveAt();
        Weight weight = changes.weight(spaceId, from, now);
        steps.forEach(step -> step.moveReferences(spaceId, from, accountId, now));
        details.moveTo(List.of(from), accountId);
        Sql.of(MOVE_INVITATIONS, accountId, from).update(primary);
        members.readdress(spaceId, from, null, now);
        Sql.of(SET_SUCCESSOR, accountId, from).update(primary);
        roster.exclude(
                spaceId,
                from,
                MembershipState.LEFT,
                new RosterChanges.Reason(from, now, WeightSource.LEFT));
        Membership existing = roster.find(spaceId, accountId).orElse(null);
        if (existing != null && existing.isActive()) {
            changes.change(existing.withRole(role), weight, reason);
        } else {
            changes.add(existing, Membership.active(spaceId, accountId, role, now), weight, reason);
        }
    }

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "earlierMemberIds",
                PageQuery.byId(
                        PREDECESSOR_ACCOUNTS,
                        personId,
                        EarlierMember::id,
                        row ->
                                new EarlierMember(
                                        Columns.id(row, 1), Columns.id(row, 2), row.getString(3))));
    }

    @Override
    public void close(UUID accountId) {
        Sql.of(PREDECESSOR_ACCOUNTS, accountId, Ids.BEFORE_ALL)
                .ids(primary)
                .forEach(accounts::close);
        Sql.of(CLEAR_SUCCESSOR, accountId).update(primary);
    }
}
