package com.rechain.dao.voting.overview.voters;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.electorate.invitee.UnclaimedInvitee;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.electorate.store.ListedVoter;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Lists who may vote: accounts, and invitees who have not joined. Only admins see invitees' names.
 */
@ApplicationScoped
class VoterList {
    private final PrimaryFirstReads reads;
    private final InviteeService invitees;
    private final Memberships members;
    private final ElectorateApi users;

    VoterList(
            PrimaryFirstReads reads,
            InviteeService invitees,
            Memberships members,
            @RestClient ElectorateApi users) {
        this.reads = reads;
        this.invitees = invitees;
        this.members = members;
        this.users = users;
    }

    /** A page of the voters, in the order of their ids. */
    Page<ListedVoter> page(Box box, Optional<UUID> reader, int limit, @Nullable String cursor) {
        UUID after = Cursor.after(cursor);
        if (cursor == null) {
            invitees.tryToAdmitAll(box);
        }
        List<ListedVoter> all =
                new ArrayList<>(
                        reads.read(connection ->
                                ElectorateRows.voters(
                                        connection, box.proposalId(), after, limit + 1)));
        List<UnclaimedInvitee> invited = invitees.unclaimed(box, after, limit + 1);
        Map<UUID, @Nullable String> names = new HashMap<>();
        if (!invited.isEmpty() && reader.filter(id -> isAdmin(box, id)).isPresent()) {
            IdsRequest ids =
                    new IdsRequest(invited.stream().map(UnclaimedInvitee::invitationId).toList());
            users.inviteeContacts(box.spaceId(), ids)
                    .forEach(one -> names.put(one.invitationId(), one.name()));
        }
        invited.forEach(one ->
                all.add(
                        new ListedVoter(
                                one.id(),
                                one.weight(),
                                "0",
                                true,
                                names.get(one.invitationId()),
                                null)));
        all.sort(Comparator.comparing(one -> one.userId().toString()));
        return Page.of(all, limit, last -> Cursor.encode(last.userId()));
    }

    private boolean isAdmin(Box box, UUID userId) {
        return members.find(box.spaceId(), userId) instanceof Membership.Member member
                && member.role().isOwnerOrAdmin();
    }
}
