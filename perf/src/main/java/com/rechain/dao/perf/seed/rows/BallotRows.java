package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.perf.seed.layout.Turnout;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.EligibleVoter;
import com.rechain.dao.tally.record.RecordedBallot;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HexFormat;

/** Writes the seeded ballots, and their revisions with receipts. */
final class BallotRows implements AutoCloseable {
    private static final String REASON = "I have read it, and this is what I want.";
    private static final String REASON_HASH = Sha256.hex(REASON);

    /** Every 50th member gives a reason. */
    private static final int MEMBERS_PER_REASON = 50;

    /** An offset that keeps the random keys of nonces distinct from those of other data. */
    private static final int NONCE = 5_000_000;

    private final SeedLayout layout;
    private final RowWriter current;
    private final RowWriter revisions;

    BallotRows(SeedLayout layout, RowSink sink) {
        this.layout = layout;
        current =
                new RowWriter(
                        sink,
                        "ballot",
                        "proposal_id, voter_id, revision, choice, weight, reason_hash, ballot_hash, cast_at");
        revisions =
                new RowWriter(
                        sink,
                        "ballot_revision",
                        "proposal_id, voter_id, revision, choice, weight, reason, nonce, ballot_hash, cast_at, receipt");
    }

    /** Ensures that these rows are inserted before those of {@code others}. */
    void before(RowWriter others) {
        others.after(current).after(revisions);
    }

    void write(SeededProposal proposal, Turnout turnout, int member, EligibleVoter voter)
            throws SQLException {
        boolean reasoned = member % MEMBERS_PER_REASON == 0;
        String nonce = nonce(proposal.index(), member);
        BigInteger weight = Turnout.weight(voter);
        RecordedBallot ballot =
                new RecordedBallot(
                        proposal.id(),
                        voter.voterId(),
                        1,
                        turnout.choice(member).canonical(),
                        reasoned ? REASON_HASH : null,
                        weight,
                        proposal.paper().rulesHash(),
                        nonce,
                        turnout.castAt(member));
        String hash = ballot.hash();
        start(current, ballot);
        current.hex(ballot.reasonHash()).hex(hash).time(ballot.castAt()).end();
        start(revisions, ballot);
        revisions.text(reasoned ? REASON : null);
        revisions.hex(nonce).hex(hash).time(ballot.castAt()).text(ballot.receipt(hash)).end();
    }

    private static void start(RowWriter rows, RecordedBallot ballot) {
        rows.row().id(ballot.proposalId()).id(ballot.voterId()).number(ballot.revision());
        rows.text(ballot.choice()).number(ballot.weight());
    }

    private String nonce(int proposal, int member) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(layout.random().bits(proposal, NONCE + (long) member))
                + hex.toHexDigits(layout.random().bits(-2L - proposal, member));
    }

    @Override
    public void close() throws SQLException {
        current.close();
        revisions.close();
    }
}
