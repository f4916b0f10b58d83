package com.rechain.dao.voting.voter;

import com.rechain.dao.platform.paging.Page;
import com.rechain.dao.platform.paging.PageLimit;
import com.rechain.dao.platform.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.userservice.UserServiceClient;
import com.rechain.dao.voting.electorate.invitee.InviteeOutcome;
import com.rechain.dao.voting.electorate.invitee.InviteeService;
import com.rechain.dao.voting.summary.VoteSummaries;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Puts the lists of a person's votes together, with one call to user-service for all of them. */
@ApplicationScoped
class VoteOverviews {
    private final UserServiceClient users;
    private final InviteeService invitees;
    private final PendingVotes pending;
    private final MyVotes voted;
    private final IneligibleVotes ineligible;
    private final VoteSummaries summaries;

    VoteOverviews(
            UserServiceClient users,
            InviteeService invitees,
            PendingVotes pending,
            MyVotes voted,
            IneligibleVotes ineligible,
            VoteSummaries summaries) {
        this.users = users;
        this.invitees = invitees;
        this.pending = pending;
        this.voted = voted;
        this.ineligible = ineligible;
        this.summaries = summaries;
    }

    VoteOverview of(UUID userId) {
        Optional<List<JoinedSpace>> spaces = users.spacesOf(userId);
        InviteeOutcome admission =
                spaces.map(joined -> invitees.admit(userId, joined)).orElse(InviteeOutcome.UNKNOWN);
        Page<PendingVote> waiting = pending.of(userId, PageLimit.DEFAULT, null, admission);
        List<MyVote> cast = voted.of(userId, PageLimit.DEFAULT, null).items();
        List<UUID> ids =
                Stream.concat(
                                waiting.items().stream().map(PendingVote::proposalId),
                                cast.stream().map(MyVote::proposalId))
                        .distinct()
                        .toList();
        return new VoteOverview(
                waiting,
                cast,
                spaces.map(joined -> ineligible.of(userId, joined, admission)).orElse(null),
                summaries.of(ids, userId));
    }
}
