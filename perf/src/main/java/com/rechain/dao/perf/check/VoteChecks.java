package com.rechain.dao.perf.check;

import com.rechain.dao.perf.check.BoxPages.Box;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.MeetingRecords;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Recounts every vote and compares it with the counters and the certified result. For secret votes
 * and urns it checks only the turnout; {@code ./dao verify} checks the rest.
 */
final class VoteChecks {
    private static final String BALLOTS =
            """
            SELECT proposal_id, choice, weight, COUNT(*) FROM ballot
            WHERE proposal_id IN %s AND weight > 0 GROUP BY proposal_id, choice, weight\
            """;
    private static final String COUNTERS =
            """
            SELECT proposal_id, choice, SUM(weight), SUM(ballots) FROM tally_counter
            WHERE proposal_id IN %s GROUP BY proposal_id, choice\
            """;
    private static final String REPRESENTED =
            """
            SELECT f.proposal_id, COUNT(DISTINCT f.owner_id) FROM electorate_flow f
            JOIN ballot b ON b.proposal_id = f.proposal_id AND b.voter_id = f.target_id
            WHERE f.proposal_id IN %s AND f.overridden_by IS NULL GROUP BY f.proposal_id\
            """;
    private static final String PROXY_BALLOTS =
            """
            SELECT f.proposal_id, COUNT(DISTINCT f.target_id) FROM electorate_flow f
            JOIN electorate e ON e.proposal_id = f.proposal_id AND e.proxies > 0
            JOIN ballot b ON b.proposal_id = f.proposal_id AND b.voter_id = f.target_id
            JOIN electorate_entry v ON v.proposal_id = f.proposal_id AND v.voter_id = f.target_id AND v.own_weight = 0
            WHERE f.proposal_id IN %s AND f.overridden_by IS NULL GROUP BY f.proposal_id\
            """;
    private static final String BY_HOLDERS =
            "SELECT proposal_id, COUNT(*) FROM ballot WHERE proposal_id IN %s AND cast_by IS NOT NULL GROUP BY proposal_id";
    private static final String WITHDRAWALS =
            "SELECT proposal_id, document FROM log_record WHERE proposal_id IN %s AND kind = 'CANDIDATE_WITHDRAWN'";
    private static final String OF_MEETINGS =
            "SELECT proposal_id, document FROM log_record WHERE proposal_id IN %s AND kind = 'ATTENDED'";
    private static final String RESULTS =
            """
            SELECT r.proposal_id, r.outcome, r.document, r.result_hash, e.total_weight, e.voters - e.proxies, e.merkle_root
            FROM result r JOIN electorate e ON e.proposal_id = r.proposal_id WHERE r.proposal_id IN %s\
            """;

    private final Sql voting;
    private final CheckResult counters =
            new CheckResult("the counters of every vote equal a recount");
    private final CheckResult results =
            new CheckResult("every certified result matches its ballots, rules and electorate");
    private final CheckResult closed = new CheckResult("every closed box has a result");

    VoteChecks(Sql voting) {
        this.voting = voting;
    }

    List<CheckResult> run() {
        new BoxPages(voting).forEachPage(this::check);
        return List.of(counters, results, closed);
    }

    private void check(Map<UUID, Box> boxes) {
        List<UUID> ids = List.copyOf(boxes.keySet());
        Map<UUID, Tally> recount = new HashMap<>();
        Map<UUID, Count> turnout = new HashMap<>();
        Map<UUID, Map<String, Count>> urns = new HashMap<>();
        boxes.forEach((id, box) -> recount.put(id, box.system().emptyTally(box.choices().size())));
        voting.forEachRowIn(
                BALLOTS,
                ids,
                row -> {
                    UUID id = Columns.id(row, 1);
                    long ballots = row.getLong(4);
                    BigInteger weight =
                            Columns.number(row, 3).multiply(BigInteger.valueOf(ballots));
                    Box box = Objects.requireNonNull(boxes.get(id));
                    Count count = new Count(weight, ballots);
                    if (box.rules().isSecret()) {
                        turnout.merge(id, count, Count::plus);
                    } else if (row.getString(2).contains(Urn.FIELD)) {
                        urns.computeIfAbsent(id, _ -> new HashMap<>())
                                .merge(row.getString(2), count, Count::plus);
                    } else {
                        Objects.requireNonNull(recount.get(id))
                                .add(box.choice(row.getString(2)), count);
                    }
                });
        Map<UUID, Map<String, Count>> running = storedCounters(ids);
        recount.forEach((id, tally) -> {
            Map<String, Count> stored = running.getOrDefault(id, Map.of());
            if (turnout.containsKey(id)) {
                counters.checkEqual(id, List.of(turnout.get(id)), List.copyOf(stored.values()));
            } else {
                Map<String, Count> expected = new HashMap<>(tally.counters());
                expected.putAll(urns.getOrDefault(id, Map.of()));
                counters.checkEqual(id, expected, stored);
            }
        });
        recount.keySet().removeAll(urns.keySet());
        checkResults(boxes, recount, ids);
    }

    private Map<UUID, Map<String, Count>> storedCounters(List<UUID> ids) {
        Map<UUID, Map<String, Count>> running = new HashMap<>();
        voting.forEachRowIn(
                COUNTERS,
                ids,
                row -> {
                    Count count = new Count(Columns.number(row, 3), row.getLong(4));
                    if (!count.isZero()) {
                        running.computeIfAbsent(Columns.id(row, 1), _ -> new HashMap<>())
                                .put(row.getString(2), count);
                    }
                });
        return running;
    }

    private void checkResults(Map<UUID, Box> boxes, Map<UUID, Tally> recount, List<UUID> ids) {
        Map<UUID, Long> represented = counts(REPRESENTED, ids);
        Map<UUID, Long> proxyBallots = counts(PROXY_BALLOTS, ids);
        Map<UUID, Long> byHolders = counts(BY_HOLDERS, ids);
        Map<UUID, List<Integer>> withdrawn = withdrawn(ids);
        Map<UUID, Present> attended = new HashMap<>();
        voting.forEachRowIn(
                OF_MEETINGS,
                ids,
                row -> attended.put(Columns.id(row, 1), MeetingRecords.present(row.getString(2))));
        Map<UUID, String> outcomes = new HashMap<>();
        voting.forEachRowIn(
                RESULTS,
                ids,
                row -> {
                    UUID id = Columns.id(row, 1);
                    Box box = Objects.requireNonNull(boxes.get(id));
                    results.checkEqual(id, Sha256.hex(row.getString(3)), row.getString(4));
                    outcomes.put(id, row.getString(2));
                    if (box.rules().isSecret() || !recount.containsKey(id)) {
                        return;
                    }
                    long separate = byHolders.getOrDefault(id, 0L);
                    Eligibility eligible =
                            new Eligible(Columns.number(row, 5), row.getLong(6))
                                    .withRepresented(represented.getOrDefault(id, 0L) + separate)
                                    .withProxyBallots(proxyBallots.getOrDefault(id, 0L) + separate)
                                    .withWithdrawn(withdrawn.getOrDefault(id, List.of()));
                    if (attended.containsKey(id)) {
                        eligible = eligible.withAttendance(attended.get(id));
                    }
                    Tally tally = Objects.requireNonNull(recount.get(id));
                    Decision decision =
                            box.system().decide(tally, box.choices().size(), box.rules(), eligible);
                    String root = HexFormat.of().formatHex(row.getBytes(7));
                    results.checkEqual(
                            id, document(box, eligible, root, decision), row.getString(3));
                });
        boxes.values().stream()
                .filter(box -> box.state().equals("CLOSED"))
                .forEach(box ->
                        closed.checkEqual(
                                box.id(),
                                String.valueOf(box.outcome()),
                                outcomes.getOrDefault(box.id(), "no result")));
    }

    private Map<UUID, Long> counts(String sql, List<UUID> ids) {
        Map<UUID, Long> counts = new HashMap<>();
        voting.forEachRowIn(sql, ids, row -> counts.put(Columns.id(row, 1), row.getLong(2)));
        return counts;
    }

    private Map<UUID, List<Integer>> withdrawn(List<UUID> ids) {
        Map<UUID, List<Integer>> all = new HashMap<>();
        voting.forEachRowIn(
                WITHDRAWALS,
                ids,
                row -> {
                    int choice =
                            StrictJson.parse(row.getString(2)).orElseThrow().path("choice").asInt();
                    all.computeIfAbsent(Columns.id(row, 1), _ -> new ArrayList<>()).add(choice);
                });
        return all;
    }

    private static String document(Box box, Eligibility eligible, String root, Decision decision) {
        return new CertifiedResult(
                        box.id(),
                        box.spaceId(),
                        box.choices(),
                        box.rules(),
                        box.startsAt(),
                        box.endsAt(),
                        box.scheduledEnd())
                .document(eligible, root, Ruling.counted(decision));
    }
}
