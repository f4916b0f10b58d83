package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.ElectoralRoll;
import com.rechain.dao.perf.seed.layout.SampleTexts;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeededOutcomes;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.perf.seed.layout.SeededProposal.Stage;
import com.rechain.dao.perf.seed.layout.Turnout;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.record.EligibleVoter;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Writes the data of voting-service: boxes, counters and results; electorates by {@link
 * ElectorateRows} and ballots by {@link BallotRows}.
 */
public final class VotingRows implements AutoCloseable {
    private final SeedLayout layout;
    private final SeededOutcomes outcomes;
    private final RowWriter spaces;
    private final RowWriter boxes;
    private final ElectorateRows electorates;
    private final RowWriter counters;
    private final RowWriter announced;
    private final RowWriter results;
    private final BallotRows ballots;

    public VotingRows(SeedLayout layout, RowSink sink, SeededOutcomes outcomes) {
        this.layout = layout;
        this.outcomes = outcomes;
        spaces = new RowWriter(sink, "space_visibility", "space_id, visibility, version");
        boxes =
                new RowWriter(
                        sink,
                        "box",
                        "proposal_id, space_id, choices, rules, rules_hash, starts_at, ends_at, scheduled_ends_at, state, outcome, published_at, labels, delegated");
        electorates = new ElectorateRows(sink);
        counters =
                new RowWriter(sink, "tally_counter", "proposal_id, choice, shard, weight, ballots");
        announced =
                new RowWriter(sink, "tally_announcement", "proposal_id, announced_at, fingerprint");
        results =
                new RowWriter(
                        sink,
                        "result",
                        "proposal_id, round, outcome, document, result_hash, certified_at");
        ballots = new BallotRows(layout, sink);
        // Services process every box they find, so a box is written after all other data of its
        // vote.
        electorates.before(boxes);
        List.of(counters, announced, results).forEach(boxes::after);
        ballots.before(boxes);
    }

    public void write() throws SQLException {
        for (int space = 0; space < layout.spaceCount(); space++) {
            spaces.row().id(layout.ids().space(space)).text("PUBLIC").number(0).end();
        }
        for (int i = 0; i < layout.size().proposals(); i++) {
            SeededProposal proposal = layout.proposal(i);
            if (proposal.stage() != Stage.DRAFT) {
                write(proposal, outcomes.roll(proposal.space()));
            }
        }
    }

    private void write(SeededProposal proposal, ElectoralRoll roll) throws SQLException {
        electorates.write(proposal, roll);
        Turnout turnout = new Turnout(layout, roll, proposal);
        Tally tally = proposal.system().emptyTally(proposal.options().size());
        if (proposal.stage().hasElectorate()) {
            electorates.writeFlows(proposal, roll.flows());
            for (int member = 0; member < roll.size(); member++) {
                EligibleVoter voter = roll.voter(member);
                electorates.writeEntry(proposal.id(), voter);
                if (turnout.castsBallot(member)) {
                    ballots.write(proposal, turnout, member, voter);
                    turnout.add(tally, member, Turnout.weight(voter));
                }
            }
        }
        writeCounters(proposal, tally);
        Decision decision =
                proposal.system()
                        .decide(
                                tally,
                                proposal.options().size(),
                                proposal.rules(),
                                roll.eligible());
        writeBox(proposal, roll, decision);
        if (proposal.stage() == Stage.CLOSED) {
            writeResult(proposal, roll, decision);
        }
    }

    private void writeBox(SeededProposal proposal, ElectoralRoll roll, Decision decision)
            throws SQLException {
        boolean closed = proposal.stage() == Stage.CLOSED;
        boxes.row().id(proposal.id()).id(proposal.spaceId());
        boxes.text(ProposalRows.json(proposal.options()));
        boxes.text(proposal.paper().rulesText()).text(proposal.paper().rulesHash());
        boxes.time(proposal.startsAt()).time(proposal.endsAt()).time(proposal.endsAt());
        boxes.text(proposal.stage() == Stage.PENDING ? "WAITING" : proposal.stage().name());
        boxes.text(closed ? decision.verdict().name() : null);
        boxes.time(proposal.publishedAt());
        boxes.text(ProposalRows.json(SampleTexts.labels(layout.random(), proposal.index())));
        boolean delegated = proposal.stage().hasElectorate() && !roll.flows().isEmpty();
        boxes.number(delegated ? 1 : 0).end();
    }

    private void writeCounters(SeededProposal proposal, Tally tally) throws SQLException {
        Map<String, Count> counted = tally.counters();
        for (Map.Entry<String, Count> counter : counted.entrySet()) {
            counters.row().id(proposal.id()).text(counter.getKey()).number(0);
            counters.number(counter.getValue().weight());
            counters.number(counter.getValue().ballots()).end();
        }
        if (!counted.isEmpty()) {
            // The value that the tally announcer would have stored after the last ballot.
            byte[] fingerprint = Sha256.of(counted.toString().getBytes(StandardCharsets.US_ASCII));
            announced.row().id(proposal.id()).time(proposal.readyAt()).bytes(fingerprint).end();
        }
    }

    private void writeResult(SeededProposal proposal, ElectoralRoll roll, Decision decision)
            throws SQLException {
        String document =
                new CertifiedResult(
                                proposal.id(),
                                proposal.spaceId(),
                                proposal.options(),
                                proposal.rules(),
                                proposal.startsAt(),
                                proposal.endsAt(),
                                proposal.endsAt())
                        .document(roll.eligible(), HexFormat.of().formatHex(roll.root()), decision);
        results.row().id(proposal.id()).number(1).text(decision.verdict().name());
        results.text(document).text(Sha256.hex(document)).time(proposal.certifiedAt()).end();
    }

    @Override
    public void close() throws SQLException {
        spaces.close();
        boxes.close();
        electorates.close();
        for (RowWriter rows : List.of(counters, announced, results)) {
            rows.close();
        }
        ballots.close();
    }
}
