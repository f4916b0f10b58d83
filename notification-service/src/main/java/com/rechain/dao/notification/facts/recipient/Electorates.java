package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.notification.facts.client.VotingServiceApi;
import com.rechain.dao.notification.facts.client.VotingServiceApi.UnclaimedInvitee;
import com.rechain.dao.notification.facts.client.VotingServiceApi.VoterPage;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.NotFoundException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Tells who can vote and who has not yet, page by page. It throws if there is no response: the
 * announcement waits and is continued later.
 */
@ApplicationScoped
public class Electorates {
    private final ElectorateApi users;
    private final VotingServiceApi votes;
    private final Followers followers;

    Electorates(
            @RestClient ElectorateApi users,
            @RestClient VotingServiceApi votes,
            Followers followers) {
        this.users = users;
        this.votes = votes;
        this.followers = followers;
    }

    /** The voters without a ballot of their own. */
    public RecipientPage withoutBallot(
            UUID proposalId, UUID spaceId, @Nullable UUID after, int limit) {
        return recipients(spaceId, votes.missingVoters(proposalId, true, after, limit));
    }

    /**
     * Like {@link #withoutBallot}, but without the voters whose whole weight delegates have cast.
     * Of the holders of a token, it has only the followers.
     */
    public RecipientPage missing(KnownProposal proposal, @Nullable UUID after, int limit) {
        return proposal.byToken()
                ? followers.missing(proposal, after, limit)
                : recipients(
                        proposal.spaceId(),
                        votes.missingVoters(proposal.id(), false, after, limit));
    }

    /**
     * All people who could vote on the proposal, also those who have joined by an invitation since
     * it began. If voting-service is too old to tell, it is the members who had weight at the
     * start.
     */
    public RecipientPage all(
            UUID proposalId, UUID spaceId, Instant startedAt, @Nullable UUID after, int limit) {
        try {
            return recipients(spaceId, votes.voters(proposalId, after, limit));
        } catch (NotFoundException _) {
            ElectoratePage page = users.electorate(spaceId, startedAt.toString(), after, limit);
            return new RecipientPage(
                    page.entries().stream().map(Entry::userId).toList(), page.next());
        }
    }

    /** The people behind frozen invitations, by invitation. */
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
        return new RecipientPage(
                page.voters(),
                listed.stream()
                        .filter(one -> known.containsKey(one.invitationId()))
                        .collect(
                                Collectors.toMap(
                                        UnclaimedInvitee::id,
                                        one ->
                                                Objects.requireNonNull(
                                                        known.get(one.invitationId())))),
                page.next());
    }
}
