package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.userservice.PeopleApi.JoinedSpace;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.overview.myvotes.OpenVoteRows.OpenVote;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists the open votes that await a person's ballot, earliest end first. */
@ApplicationScoped
public class PendingVotes {
    private final OpenVotes open;
    private final Memberships members;
    private final BoxAccess access;
    private final VoteTitleLookup titles;
    private final DelegateBallotReads delegates;

    PendingVotes(
            OpenVotes open,
            Memberships members,
            BoxAccess access,
            VoteTitleLookup titles,
            DelegateBallotReads delegates) {
        this.open = open;
        this.members = members;
        this.access = access;
        this.titles = titles;
        this.delegates = delegates;
    }

    /** A page of the list; it can have fewer votes than {@code limit} although more follow. */
    public Page<PendingVote> list(UUID voterId, int limit, @Nullable String cursor) {
        List<JoinedSpace> joined = members.spacesOf(voterId).orElse(List.of());
        return page(voterId, joined, open.pending(voterId, joined, cursor, limit + 1), limit);
    }

    /** Builds a page from sorted votes. Any beyond the limit mean that more follow. */
    Page<PendingVote> page(
            UUID voterId, List<JoinedSpace> joined, List<OpenVote> votes, int limit) {
        Page<OpenVote> page =
                Page.of(
                        votes,
                        limit,
                        last ->
                                Cursor.encode(
                                        last.vote().endsAt(),
                                        last.vote().spaceId(),
                                        last.vote().proposalId()));
        Map<UUID, Boolean> isVisibleBySpace = new HashMap<>();
        joined.forEach(space -> isVisibleBySpace.put(space.spaceId(), true));
        List<UUID> delegated = delegates.votedByDelegate(page.items(), voterId);
        List<PendingVote> visible =
                page.items().stream()
                        .filter(OpenVote::canVote)
                        .map(OpenVote::vote)
                        .map(vote ->
                                delegated.contains(vote.proposalId())
                                        ? vote.votedByDelegate()
                                        : vote)
                        .filter(vote ->
                                isVisibleBySpace.computeIfAbsent(
                                        vote.spaceId(), space -> access.isOpenTo(space, voterId)))
                        .toList();
        return new Page<>(titled(visible), page.nextCursor());
    }

    private List<PendingVote> titled(List<PendingVote> votes) {
        Map<UUID, String> missing =
                titles.fetchAndStore(
                        votes.stream()
                                .filter(vote -> vote.title() == null)
                                .map(PendingVote::proposalId)
                                .toList());
        return votes.stream()
                .map(vote ->
                        vote.title() == null ? vote.titled(missing.get(vote.proposalId())) : vote)
                .toList();
    }
}
