package com.rechain.dao.perf.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.perf.check.BoxPages.Box;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.BallotSignature;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.tally.record.RecordedBallot;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Recomputes the hash and receipt of every stored ballot, and compares them byte for byte. */
final class BallotChecks {
    private static final String REVISIONS =
            """
            SELECT proposal_id, voter_id, revision, choice, weight, reason, nonce, cast_at, ballot_hash, receipt, signature
            FROM ballot_revision WHERE proposal_id IN %s\
            """;

    private final Sql voting;
    private final CheckResult receipts =
            new CheckResult("every recorded ballot has the correct hash and receipt");

    BallotChecks(Sql voting) {
        this.voting = voting;
    }

    CheckResult run() {
        new BoxPages(voting)
                .forEachPage(boxes ->
                        voting.forEachRowIn(REVISIONS, boxes.keySet(), row -> check(row, boxes)));
        return receipts;
    }

    private void check(ResultSet row, Map<UUID, Box> boxes) throws SQLException {
        UUID proposal = Columns.id(row, 1);
        String reason = row.getString(6);
        RecordedBallot ballot =
                new RecordedBallot(
                        proposal,
                        Columns.id(row, 2),
                        row.getInt(3),
                        row.getString(4),
                        reason == null ? null : Sha256.hex(reason),
                        Columns.number(row, 5),
                        Objects.requireNonNull(boxes.get(proposal)).rulesHash(),
                        HexFormat.of().formatHex(row.getBytes(7)),
                        Objects.requireNonNull(Columns.time(row, 8)));
        BallotSignature signature = signature(row.getBytes(11), row.getString(10));
        UUID holderId = HolderBallot.holderIn(row.getString(10));
        String hash =
                holderId == null ? ballot.hash(signature) : HolderBallot.hash(ballot, holderId);
        String receipt =
                holderId == null
                        ? ballot.receipt(hash, signature)
                        : HolderBallot.receipt(ballot, hash, holderId);
        boolean same =
                hash.equals(HexFormat.of().formatHex(row.getBytes(9)))
                        && receipt.equals(row.getString(10));
        receipts.countChecked(1);
        if (!same) {
            receipts.addFailure("the ballot of %s on %s".formatted(ballot.voterId(), proposal));
        }
    }

    /** Takes the block of a contract wallet's signature from the receipt; no column has it. */
    private static @Nullable BallotSignature signature(byte @Nullable [] bytes, String receipt) {
        if (bytes == null) {
            return null;
        }
        JsonNode block = StrictJson.parse(receipt).orElseThrow().get("signatureBlock");
        return BallotSignature.of(bytes, block == null ? null : block.asLong());
    }
}
