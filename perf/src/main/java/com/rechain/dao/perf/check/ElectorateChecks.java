package com.rechain.dao.perf.check;

import com.rechain.dao.perf.check.BoxPages.Box;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.record.EligibleVoter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Recomputes every electorate: its Merkle root from the entries, received weight from the
 * delegation flows, and own weight from user-service's ledger.
 */
final class ElectorateChecks {
    private static final String READY =
            """
            SELECT proposal_id, space_id, taken_at, voters, total_weight, merkle_root FROM electorate
            WHERE state = 'READY' AND proposal_id IN %s\
            """;
    private static final String ENTRIES =
            """
            SELECT voter_id, own_weight, received_weight, sources_root, address FROM electorate_entry entry
            WHERE proposal_id = ? AND NOT EXISTS (
                SELECT 1 FROM electorate_invitee invitee
                WHERE invitee.proposal_id = entry.proposal_id AND invitee.voter_id = entry.voter_id)
            ORDER BY voter_id\
            """;
    private static final String INVITEES =
            "SELECT DISTINCT invitee_id, weight FROM electorate_invitee WHERE proposal_id = ? ORDER BY invitee_id";
    private static final String FLOWS =
            "SELECT target_id, owner_id, amount, path FROM electorate_flow WHERE proposal_id = ? ORDER BY flow_no";
    private static final String LEDGER =
            """
            SELECT weight FROM weight_checkpoint WHERE space_id = ? AND account_id = ? AND effective_at <= ?
            ORDER BY effective_at DESC LIMIT 1\
            """;

    /** Own weight is only checked for a sample: one entry in 1,000. */
    private static final int ENTRIES_PER_CHECK = 1_000;

    private final Sql users;
    private final Sql voting;
    private final CheckResult roots =
            new CheckResult("every electorate's root, size and weight match its entries");
    private final CheckResult sources =
            new CheckResult("the weight that delegates receive matches the frozen flows");
    private final CheckResult ledger =
            new CheckResult("own weights match the ledger at that time (one in 1,000)");

    ElectorateChecks(Sql users, Sql voting) {
        this.users = users;
        this.voting = voting;
    }

    List<CheckResult> run() {
        new BoxPages(voting).forEachPage(this::check);
        return List.of(roots, sources, ledger);
    }

    private record Ready(
            UUID id, UUID spaceId, Instant at, long voters, BigInteger total, String root) {
        static Ready of(ResultSet row) throws SQLException {
            return new Ready(
                    Columns.id(row, 1),
                    Columns.id(row, 2),
                    Objects.requireNonNull(Columns.time(row, 3)),
                    row.getLong(4),
                    Columns.number(row, 5),
                    HexFormat.of().formatHex(row.getBytes(6)));
        }
    }

    private void check(Map<UUID, Box> boxes) {
        Map<UUID, Ready> ready = new HashMap<>();
        voting.forEachRowIn(
                READY, boxes.keySet(), row -> ready.put(Columns.id(row, 1), Ready.of(row)));
        for (Ready electorate : ready.values()) {
            boolean delegated = Objects.requireNonNull(boxes.get(electorate.id())).delegated();
            check(electorate, delegated ? received(electorate.id()) : Map.of());
        }
    }

    /** The weight that a delegate receives, and the Merkle root of its sources. */
    private static final class Received {
        private final MerkleTree tree = new MerkleTree();
        private BigInteger amount = BigInteger.ZERO;

        void add(String canonical, BigInteger more) {
            tree.append(MerkleTree.leafHash(canonical.getBytes(StandardCharsets.UTF_8)));
            amount = amount.add(more);
        }

        String text() {
            return amount + " " + HexFormat.of().formatHex(tree.root());
        }
    }

    private Map<UUID, Received> received(UUID proposal) {
        Map<UUID, Received> received = new HashMap<>();
        voting.forEachRow(
                FLOWS,
                List.of(proposal),
                row -> {
                    BigInteger amount = Columns.number(row, 3);
                    String canonical =
                            "{\"amount\":\"%s\",\"ownerId\":\"%s\",\"path\":%s}"
                                    .formatted(
                                            amount,
                                            Columns.id(row, 2),
                                            CanonicalJson.text(
                                                    StrictJson.parse(row.getString(4))
                                                            .orElseThrow()));
                    received.computeIfAbsent(Columns.id(row, 1), _ -> new Received())
                            .add(canonical, amount);
                });
        return received;
    }

    private void check(Ready electorate, Map<UUID, Received> received) {
        MerkleTree tree = new MerkleTree();
        BigInteger[] total = {BigInteger.ZERO};
        Map<UUID, BigInteger> sampled = new HashMap<>();
        voting.forEachRow(
                ENTRIES,
                List.of(electorate.id()),
                row -> {
                    EligibleVoter voter = voter(row);
                    byte[] address = row.getBytes(5);
                    tree.append(
                            voter.leafHash(
                                    address == null
                                            ? null
                                            : "0x" + HexFormat.of().formatHex(address)));
                    total[0] = total[0].add(voter.ownWeight());
                    checkSources(voter, received);
                    // A wallet's weight is on its chain, not in the ledger.
                    if (address == null
                            && Math.floorMod(voter.hashCode(), ENTRIES_PER_CHECK) == 0) {
                        sampled.put(voter.voterId(), voter.ownWeight());
                    }
                });
        voting.forEachRow(
                INVITEES,
                List.of(electorate.id()),
                row -> {
                    BigInteger weight = Columns.number(row, 2);
                    tree.append(
                            new EligibleVoter(Columns.id(row, 1), weight, BigInteger.ZERO, null)
                                    .leafHash());
                    total[0] = total[0].add(weight);
                });
        roots.checkEqual(
                electorate.id(),
                electorate.root() + " " + electorate.voters() + " " + electorate.total(),
                HexFormat.of().formatHex(tree.root()) + " " + tree.size() + " " + total[0]);
        for (Map.Entry<UUID, BigInteger> entry : sampled.entrySet()) {
            ledger.checkEqual(
                    entry.getKey(), weightOnLedger(electorate, entry.getKey()), entry.getValue());
        }
    }

    private void checkSources(EligibleVoter voter, Map<UUID, Received> received) {
        Received from = received.get(voter.voterId());
        if (from != null || voter.sourcesRoot() != null) {
            sources.checkEqual(
                    voter.voterId(),
                    from == null ? "nothing" : from.text(),
                    voter.receivedWeight() + " " + voter.sourcesRoot());
        }
    }

    private static EligibleVoter voter(ResultSet row) throws SQLException {
        byte[] root = row.getBytes(4);
        return new EligibleVoter(
                Columns.id(row, 1),
                Columns.number(row, 2),
                Columns.number(row, 3),
                root == null ? null : HexFormat.of().formatHex(root));
    }

    private BigInteger weightOnLedger(Ready electorate, UUID voter) {
        return users
                .list(
                        LEDGER,
                        row -> Columns.number(row, 1),
                        electorate.spaceId(),
                        voter,
                        electorate.at())
                .stream()
                .findFirst()
                .orElse(BigInteger.ZERO);
    }
}
