package com.rechain.dao.notification.facts.token;

import com.rechain.dao.notification.facts.client.VotingServiceApi;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.facts.kind.VoteKind;
import com.rechain.dao.notification.facts.recipient.Audience;
import com.rechain.dao.notification.facts.recipient.RecipientPage;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Pages the followers of a token space. They are notified of its votes instead of the electorate,
 * which can have a million token holders without an account.
 */
@ApplicationScoped
class FollowerAudience implements Audience {
    private static final int LOOKUP_PAGE_SIZE = 1_000;

    private final Members members;
    private final VotingServiceApi votes;

    FollowerAudience(Members members, @RestClient VotingServiceApi votes) {
        this.members = members;
        this.votes = votes;
    }

    @Override
    public boolean appliesTo(VoteKind kind) {
        return kind == VoteKind.TOKEN;
    }

    /** Includes followers whose account is not a wallet, because they may still vote with one. */
    @Override
    public RecipientPage all(KnownProposal proposal, @Nullable UUID after, int limit) {
        return page(members.active(proposal.spaceId(), after, limit + 1), limit, null);
    }

    /** Requests the turnout first: unlike the lookup, it fails until the electorate is frozen. */
    @Override
    public RecipientPage missingOnceFrozen(
            KnownProposal proposal, @Nullable UUID after, int limit) {
        votes.turnout(proposal.id());
        return missingVoters(proposal, after, limit);
    }

    /** Skips pages in which all followers have voted, so only the last page can be empty. */
    @Override
    public RecipientPage missingVoters(KnownProposal proposal, @Nullable UUID after, int limit) {
        UUID next = after;
        List<UUID> missing;
        do {
            RecipientPage followers = all(proposal, next, LOOKUP_PAGE_SIZE);
            Set<UUID> found =
                    Set.copyOf(
                            BulkCalls.of(
                                    followers.ids(),
                                    some ->
                                            votes.missingAmong(
                                                            proposal.id(),
                                                            false,
                                                            new IdsRequest(some))
                                                    .voters()));
            missing = followers.ids().stream().filter(found::contains).toList();
            next = followers.next();
        } while (missing.isEmpty() && next != null);
        return page(missing, limit, next);
    }

    private static RecipientPage page(List<UUID> ids, int limit, @Nullable UUID next) {
        return ids.size() > limit
                ? new RecipientPage(ids.subList(0, limit), ids.get(limit - 1))
                : new RecipientPage(ids, next);
    }
}
