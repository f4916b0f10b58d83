package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.overview.myvotes.IneligibleVote.Reason;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Lists the open votes in a person's spaces on which the person cannot vote, with the reasons. */
@ApplicationScoped
public class IneligibleVotes {
    private static final int MAX_VOTES = 20;

    private final Memberships members;
    private final OpenVotes open;

    IneligibleVotes(Memberships members, OpenVotes open) {
        this.members = members;
        this.open = open;
    }

    /**
     * The votes that end first.
     *
     * @throws ProblemException {@code unavailable} if user-service does not answer
     */
    List<IneligibleVote> list(UUID userId) {
        return list(userId, members.spacesOf(userId).orElseThrow(IneligibleVotes::unavailable));
    }

    List<IneligibleVote> list(UUID userId, List<JoinedSpace> joined) {
        Set<UUID> spaceIds = joined.stream().map(JoinedSpace::spaceId).collect(Collectors.toSet());
        return among(open.all(userId, joined, spaceIds, MAX_VOTES), joined);
    }

    /** Filters the votes to the first few in {@code joined} on which the person cannot vote. */
    static List<IneligibleVote> among(List<OpenVote> votes, List<JoinedSpace> joined) {
        Map<UUID, Instant> joinedAt = new HashMap<>();
        joined.forEach(space -> joinedAt.put(space.spaceId(), space.joinedAt()));
        return votes.stream()
                .filter(one -> !one.canVote() && joinedAt.containsKey(one.vote().spaceId()))
                .limit(MAX_VOTES)
                .map(one -> view(one, Objects.requireNonNull(joinedAt.get(one.vote().spaceId()))))
                .toList();
    }

    private static IneligibleVote view(OpenVote open, Instant joinedAt) {
        PendingVote vote = open.vote();
        // Token holders vote without joining, so joining late is never their reason.
        Reason withoutEntry =
                !open.isTokenVote() && joinedAt.isAfter(vote.startsAt())
                        ? Reason.JOINED_LATER
                        : Reason.NO_WEIGHT;
        return new IneligibleVote(
                vote.proposalId(),
                vote.spaceId(),
                vote.title(),
                vote.endsAt(),
                open.hasEntry() ? Reason.NO_WEIGHT_LEFT : withoutEntry);
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                VotingProblem.unavailable(
                        "Your spaces cannot be looked up at the moment. Try again."));
    }
}
