package com.rechain.dao.voting.box.attendance;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The electorate of a meeting's vote, and its voters so far.
 *
 * @param ownWeights excludes invitees without an account
 * @param flows all flows of delegated weight, as they were frozen
 * @param voted the voters who have a ballot
 * @param proxyHolderByVoter has only the voters whose ballot was cast by proxy
 */
public record MeetingVoterRoll(
        Box box,
        Map<UUID, BigInteger> ownWeights,
        List<Flow> flows,
        Set<UUID> voted,
        Map<UUID, UUID> proxyHolderByVoter) {
    private static final int PAGE = 5_000;
    private static final int PAGE_OF_FLOWS = 500;
    private static final String ENTRIES =
            """
            SELECT entry.voter_id, entry.own_weight, ballot.revision, ballot.cast_by
            FROM electorate_entry entry
            LEFT JOIN ballot FORCE INDEX (PRIMARY) ON ballot.proposal_id = entry.proposal_id AND ballot.voter_id = entry.voter_id
            WHERE entry.proposal_id = ? AND entry.voter_id > ? ORDER BY entry.voter_id LIMIT ?\
            """;
    private static final String FLOWS =
            "SELECT owner_id, path, amount FROM electorate_flow WHERE proposal_id = ? AND flow_no >= ? ORDER BY flow_no LIMIT ?";

    private record Entry(
            UUID voterId, BigInteger weight, boolean hasBallot, @Nullable UUID holderId) {}

    public static MeetingVoterRoll read(Connection connection, Box box) throws SQLException {
        List<Entry> entries = new ArrayList<>();
        List<Entry> page;
        do {
            page =
                    Sql.of(ENTRIES)
                            .with(
                                    box.proposalId(),
                                    entries.isEmpty()
                                            ? Ids.BEFORE_ALL
                                            : entries.getLast().voterId(),
                                    PAGE)
                            .list(
                                    connection,
                                    row ->
                                            new Entry(
                                                    Columns.id(row, 1),
                                                    Columns.number(row, 2),
                                                    row.getInt(3) > 0,
                                                    Columns.idOrNull(row, 4)));
            entries.addAll(page);
        } while (page.size() == PAGE);
        return new MeetingVoterRoll(
                box,
                entries.stream().collect(Collectors.toMap(Entry::voterId, Entry::weight)),
                flows(connection, box),
                entries.stream()
                        .filter(Entry::hasBallot)
                        .map(Entry::voterId)
                        .collect(Collectors.toSet()),
                entries.stream()
                        .filter(entry -> entry.holderId() != null)
                        .collect(
                                Collectors.toMap(
                                        Entry::voterId,
                                        entry -> Objects.requireNonNull(entry.holderId()))));
    }

    /**
     * The roll for checking paper ballots. A represented member's own paper ballot replaces the one
     * cast by their proxy holder, and the holder's paper ballot does not carry that member's
     * weight.
     */
    public MeetingVoterRoll forPaper() {
        Set<UUID> inPerson = new HashSet<>(voted);
        inPerson.removeAll(proxyHolderByVoter.keySet());
        return new MeetingVoterRoll(
                box,
                ownWeights,
                flows.stream()
                        .filter(flow -> !proxyHolderByVoter.containsKey(flow.ownerId()))
                        .toList(),
                inPerson,
                Map.of());
    }

    /** The members who were checked in at any time during a vote. */
    public static Set<UUID> checkedInDuring(Box box, BoxStatus status, Journal journal) {
        Instant heldAt = Objects.requireNonNull(box.meeting()).heldAt();
        return heldAt == null
                ? journal.inDuring(status.startsAt(), status.endsAt())
                : journal.inAt(heldAt);
    }

    /** Counts members who were checked in or voted, and the members they represent. */
    public Attendance attendance(Journal journal, BoxStatus status) {
        Set<UUID> present = new HashSet<>(checkedInDuring(box, status, journal));
        voted.forEach(voterId -> present.add(proxyHolderByVoter.getOrDefault(voterId, voterId)));
        return Attendance.of(ownWeights, flows, present);
    }

    /** The number of members who have voted, in person or by proxy. */
    public long turnout() {
        return Attendance.of(ownWeights, flows, voted).present().voters();
    }

    /** Reads all flows. They are numbered from 0 without gaps, so a count serves as the cursor. */
    private static List<Flow> flows(Connection connection, Box box) throws SQLException {
        List<Flow> all = new ArrayList<>();
        List<Flow> page;
        do {
            page =
                    Sql.of(FLOWS, box.proposalId(), all.size(), PAGE_OF_FLOWS)
                            .list(connection, MeetingVoterRoll::flow);
            all.addAll(page);
        } while (page.size() == PAGE_OF_FLOWS);
        return all;
    }

    private static Flow flow(ResultSet row) throws SQLException {
        List<Hop> path =
                StrictJson.parse(row.getString(2))
                        .orElseThrow()
                        .valueStream()
                        .map(MeetingVoterRoll::hop)
                        .toList();
        return new Flow(Columns.id(row, 1), path, Columns.number(row, 3));
    }

    private static Hop hop(JsonNode stored) {
        return new Hop(
                UUID.fromString(stored.path("delegateId").asText()),
                Scope.parse(stored.path("scope").asText()).orElseThrow(),
                stored.path("basisPoints").asInt());
    }
}
