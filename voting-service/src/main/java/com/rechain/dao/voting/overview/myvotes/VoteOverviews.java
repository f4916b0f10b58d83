package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import com.rechain.dao.voting.overview.summary.VoteSummaries;
import com.rechain.dao.voting.overview.summary.VoteSummary;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Assembles the lists of a person's votes, usually from one statement. */
@ApplicationScoped
class VoteOverviews {

    private final Memberships members;
    private final OpenVotes open;
    private final PendingVotes pending;
    private final MyVotes voted;
    private final IneligibleVotes ineligible;
    private final VoteSummaries summaries;

    VoteOverviews(
            Memberships members,
            OpenVotes open,
            PendingVotes pending,
            MyVotes voted,
            IneligibleVotes ineligible,
            VoteSummaries summaries) {
        this.members = members;
        this.open = open;
        this.pending = pending;
        this.voted = voted;
        this.ineligible = ineligible;
        this.summaries = summaries;
    }

    /**
     * Builds the overview. With {@code isForAPage}, only the latest few ended votes are included.
     */
    VoteOverview build(UUID userId, boolean isForAPage) {
        Optional<List<JoinedSpace>> spaces = members.spacesOf(userId);
        List<JoinedSpace> joined = spaces.orElse(List.of());
        OverviewRows rows = open.overview(userId, joined);
        List<OpenVote> all = rows.open();
        List<OpenVote> votable = all.stream().filter(OpenVote::canVote).toList();
        // If there are too many open votes, query each list separately for those that end first.
        boolean hasTooManyOpen = rows.isTruncated();
        Page<PendingVote> waiting =
                pending.page(
                        userId,
                        joined,
                        hasTooManyOpen
                                ? open.pending(userId, joined, null, PageLimit.DEFAULT + 1)
                                : votable,
                        PageLimit.DEFAULT);
        List<IneligibleVote> ineligibleVotes =
                hasTooManyOpen
                        ? ineligible.list(userId, joined)
                        : IneligibleVotes.among(all, joined);
        List<MyVotes.BallotInVote> newest = rows.cast().stream().limit(PageLimit.DEFAULT).toList();
        List<MyVote> cast =
                voted
                        .page(isForAPage ? voted.withFewDecided(newest) : newest, PageLimit.DEFAULT)
                        .items()
                        .stream()
                        .filter(vote -> !voted.isOpenInAMeeting(vote))
                        .toList();
        return new VoteOverview(
                waiting,
                cast,
                spaces.isPresent() ? ineligibleVotes : null,
                summaries(userId, waiting.items(), cast));
    }

    private List<VoteSummary> summaries(UUID userId, List<PendingVote> waiting, List<MyVote> cast) {
        List<UUID> withBallot = cast.stream().map(MyVote::proposalId).toList();
        List<UUID> ids =
                Stream.concat(waiting.stream().map(PendingVote::proposalId), withBallot.stream())
                        .distinct()
                        .toList();
        return summaries.of(ids, userId, Set.copyOf(withBallot));
    }
}
