package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.notification.facts.client.VotingServiceApi;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/**
 * Pages the followers of a token space. They are told of its votes in place of the electorate,
 * which can have a million holders without an account.
 */
@ApplicationScoped
public class Followers {
    private static final int ASKED_AT_ONCE = 1_000;

    private final Members members;
    private final VotingServiceApi votes;

    Followers(Members members, @RestClient VotingServiceApi votes) {
        this.members = members;
        this.votes = votes;
    }

    /** All followers. One whose account is no wallet may still vote with a wallet. */
    public RecipientPage all(UUID spaceId, @Nullable UUID after, int limit) {
        return page(members.active(spaceId, after, limit + 1), limit, null);
    }

    /**
     * The followers who can vote, have not, and are not represented by a delegate's ballot. Only
     * the last page can be empty. Throws if voting-service does not respond.
     */
    RecipientPage missing(KnownProposal proposal, @Nullable UUID after, int limit) {
        UUID next = after;
        List<UUID> missing;
        do {
            RecipientPage asked = all(proposal.spaceId(), next, ASKED_AT_ONCE);
            Set<UUID> found =
                    Set.copyOf(
                            BulkCalls.of(
                                    asked.ids(),
                                    some ->
                                            votes.missingAmong(
                                                            proposal.id(),
                                                            false,
                                                            new IdsRequest(some))
                                                    .voters()));
            missing = asked.ids().stream().filter(found::contains).toList();
            next = asked.next();
        } while (missing.isEmpty() && next != null);
        return page(missing, limit, next);
    }

    private static RecipientPage page(List<UUID> ids, int limit, @Nullable UUID next) {
        return ids.size() > limit
                ? new RecipientPage(ids.subList(0, limit), ids.get(limit - 1))
                : new RecipientPage(ids, next);
    }
}
