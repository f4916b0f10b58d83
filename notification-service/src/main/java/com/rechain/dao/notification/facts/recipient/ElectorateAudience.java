package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.notification.facts.client.VotingServiceApi;
import com.rechain.dao.notification.facts.client.VotingServiceApi.UnclaimedInvitee;
import com.rechain.dao.notification.facts.client.VotingServiceApi.VoterPage;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.kind.VoteKind;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * The default {@link Audience}: lists a vote's eligible voters, page by page. Throws if a service
 * does not respond; the announcement then resumes later.
 */
@ApplicationScoped
@Priority(-1)
public class ElectorateAudience implements Audience {
    private final ElectorateApi users;
    private final VotingServiceApi votes;

    ElectorateAudience(@RestClient ElectorateApi users, @RestClient VotingServiceApi votes) {
        this.users = users;
        this.votes = votes;
    }

    @Override
    public boolean appliesTo(VoteKind kind) {
        return true;
    }

    /** The voters who have not voted themselves, even if a delegate voted for them. */
    public RecipientPage withoutBallot(
            UUID proposalId, UUID spaceId, @Nullable UUID after, int limit) {
        return recipients(spaceId, votes.missingVoters(proposalId, true, after, limit));
    }

    @Override
    public RecipientPage missingVoters(KnownProposal proposal, @Nullable UUID after, int limit) {
        return recipients(
                proposal.spaceId(), votes.missingVoters(proposal.id(), false, after, limit));
    }

    /**
     * All people who could vote on the proposal, also those who have joined by an invitation since
     * it began. If an older voting-service has no route for that, returns the members who had
     * weight at the start.
     */
    @Override
    public RecipientPage all(KnownProposal proposal, @Nullable UUID after, int limit) {
        UUID spaceId = proposal.spaceId();
        Instant startedAt = proposal.startedAt();
        if (startedAt == null) {
            return new RecipientPage(List.of(), null);
        }
        try {
            return recipients(spaceId, votes.voters(proposal.id(), after, limit));
        } catch (NotFoundException _) {
            ElectoratePage page = users.electorate(spaceId, startedAt.toString(), after, limit);
            return new RecipientPage(
                    page.entries().stream().map(Entry::userId).toList(), page.next());
        }
    }

    /**
     * Filters any number of ids to eligible voters without a ballot.
     *
     * @param withRepresented whether to keep voters whose delegate has voted
     */
    public List<UUID> missingAmong(UUID proposalId, boolean withRepresented, Collection<UUID> ids) {
        return BulkCalls.of(
                ids,
                some ->
                        votes.missingAmong(proposalId, withRepresented, new IdsRequest(some))
                                .voters());
    }

    /** Returns the contacts of the invitees in a frozen electorate, by invitation id. */
    public Map<UUID, InviteeContact> invitees(UUID spaceId, List<UUID> invitationIds) {
        List<InviteeContact> found =
                BulkCalls.of(
                        invitationIds,
                        some -> users.inviteeContacts(spaceId, new IdsRequest(some)));
        return found.stream().collect(Collectors.toMap(InviteeContact::invitationId, one -> one));
    }

    private RecipientPage recipients(UUID spaceId, VoterPage page) {
        List<UnclaimedInvitee> listed = Objects.requireNonNullElse(page.invitees(), List.of());
        Map<UUID, InviteeContact> known =
                invitees(spaceId, listed.stream().map(UnclaimedInvitee::invitationId).toList());
        Map<UUID, InviteeContact> byElectorateId = new HashMap<>();
        for (UnclaimedInvitee one : listed) {
            InviteeContact contact = known.get(one.invitationId());
            if (contact != null) {
                byElectorateId.put(one.id(), contact);
            }
        }
        return new RecipientPage(page.voters(), byElectorateId, page.next());
    }
}
