package com.rechain.dao.voting.summary;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.replica.ReplicaReads;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.electorate.BoxAccess;
import com.rechain.dao.voting.summary.ListedVote.Source;
import com.rechain.dao.voting.tally.CounterBatch;
import com.rechain.dao.voting.tally.TallyService;
import com.rechain.dao.voting.tally.TallyView;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Summarizes the votes of a list with at most three statements on the replica. */
@ApplicationScoped
public class VoteSummaries {
    private static final int MAX_RESULTS = 20_000;

    /** A result never changes. */
    private final Cache<UUID, VoteStanding> certified =
            Caffeine.newBuilder().maximumSize(MAX_RESULTS).build();

    private final ReplicaReads reads;
    private final BoxAccess access;
    private final TallyService tallies;
    private final VoteAuthors authors;
    private final ObjectMapper json;
    private final Clock clock;

    VoteSummaries(
            ReplicaReads reads,
            BoxAccess access,
            TallyService tallies,
            VoteAuthors authors,
            ObjectMapper json,
            Clock clock) {
        this.reads = reads;
        this.access = access;
        this.tallies = tallies;
        this.authors = authors;
        this.json = json;
        this.clock = clock;
    }

    /** The summaries, and the spaces of their votes. */
    record Found(List<VoteSummary> items, List<UUID> spaceIds) {}

    private record Figures(CounterBatch counters, Map<UUID, VoteStanding> results) {}

    /** The summaries of those votes that the user may see. */
    public List<VoteSummary> of(List<UUID> ids, UUID userId) {
        return ids.isEmpty() ? List.of() : find(ids, Optional.of(userId)).items();
    }

    /**
     * In the order of {@code ids}, without the votes that are unknown or that the user may not see.
     */
    Found find(List<UUID> ids, Optional<UUID> userId) {
        List<ListedVote> votes =
                reads.read(connection -> SummaryRows.votes(connection, ids, userId)).stream()
                        .filter(vote -> access.maySee(vote.box(), userId))
                        .sorted(Comparator.comparingInt(vote -> ids.indexOf(vote.id())))
                        .toList();
        return new Found(
                votes.isEmpty() ? List.of() : summarize(votes, clock.instant()),
                votes.stream().map(vote -> vote.box().spaceId()).distinct().toList());
    }

    private List<VoteSummary> summarize(List<ListedVote> votes, Instant now) {
        Figures figures = reads.read(connection -> figures(connection, votes, now));
        Map<UUID, UUID> authorIds = authors.find(votes.stream().map(ListedVote::id).toList());
        return votes.stream()
                .map(vote ->
                        new VoteSummary(
                                vote.id(),
                                authorIds.get(vote.id()),
                                vote.status().nameAt(now),
                                vote.voted(),
                                vote.isHidden(),
                                standing(vote, figures, now)))
                .toList();
    }

    private Figures figures(Connection connection, List<ListedVote> votes, Instant now)
            throws SQLException {
        List<UUID> closed = idsWith(Source.RESULT, votes, now);
        Map<UUID, VoteStanding> results = new HashMap<>(certified.getAllPresent(closed));
        Map<UUID, String> documents =
                SummaryRows.results(
                        connection,
                        closed.stream().filter(id -> !results.containsKey(id)).toList());
        for (ListedVote vote : votes) {
            String document = documents.get(vote.id());
            if (document != null) {
                VoteStanding standing =
                        VoteStanding.ofResult(
                                StrictJson.parse(document).orElseThrow(), vote.box().choices());
                certified.put(vote.id(), standing);
                results.put(vote.id(), standing);
            }
        }
        return new Figures(
                CounterBatch.read(connection, idsWith(Source.COUNTERS, votes, now)), results);
    }

    private static List<UUID> idsWith(Source source, List<ListedVote> votes, Instant now) {
        return votes.stream()
                .filter(vote -> vote.sourceAt(now) == source)
                .map(ListedVote::id)
                .toList();
    }

    private @Nullable VoteStanding standing(ListedVote vote, Figures figures, Instant now) {
        Box box = vote.box();
        long voters = vote.eligible().voters();
        return switch (vote.sourceAt(now)) {
            case NONE -> null;
            case COUNTERS ->
                    VoteStanding.ofTally(
                            figures.counters().tally(box, vote.status(), vote.eligible(), now),
                            voters);
            case CACHED_TALLY -> VoteStanding.ofTally(cachedTally(box), voters);
            // The second read may go to a replica that does not have the result yet.
            case RESULT -> figures.results().get(vote.id());
        };
    }

    private TallyView cachedTally(Box box) {
        try {
            return json.readValue(tallies.tally(box).json(), TallyView.class);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read a cached tally", e);
        }
    }
}
