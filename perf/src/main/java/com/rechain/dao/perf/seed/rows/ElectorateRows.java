package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.ElectoralRoll;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.EligibleVoter;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Writes electorates, their entries, and the delegation flows. */
final class ElectorateRows implements AutoCloseable {
    private final RowWriter electorates;
    private final RowWriter entries;
    private final RowWriter flows;
    private final RowWriter via;

    ElectorateRows(RowSink sink) {
        electorates =
                new RowWriter(
                        sink,
                        "electorate",
                        "proposal_id, space_id, taken_at, state, attempts, next_attempt_at, voters, total_weight, merkle_root, ready_at");
        entries =
                new RowWriter(
                        sink,
                        "electorate_entry",
                        "proposal_id, voter_id, own_weight, received_weight, leaf_hash, sources_root");
        flows =
                new RowWriter(
                        sink,
                        "electorate_flow",
                        "proposal_id, flow_no, owner_id, target_id, amount, path");
        via = new RowWriter(sink, "electorate_flow_via", "proposal_id, via_id, flow_no");
    }

    /** Ensures that these rows are inserted before those of {@code others}. */
    void before(RowWriter others) {
        others.after(electorates).after(entries).after(flows).after(via);
    }

    void write(SeededProposal proposal, ElectoralRoll roll) throws SQLException {
        boolean ready = proposal.stage().hasElectorate();
        electorates.row().id(proposal.id()).id(proposal.spaceId()).time(proposal.startsAt());
        electorates.text(ready ? "READY" : "WAITING").number(ready ? 1 : 0);
        electorates.time(proposal.startsAt());
        if (ready) {
            electorates.number(roll.size()).number(roll.eligible().weight());
            electorates.bytes(roll.root()).time(proposal.readyAt()).end();
        } else {
            electorates.nullValue().nullValue().nullValue().nullValue().end();
        }
    }

    void writeEntry(UUID proposal, EligibleVoter voter) throws SQLException {
        entries.row().id(proposal).id(voter.voterId());
        entries.number(voter.ownWeight()).number(voter.receivedWeight());
        entries.bytes(voter.leafHash()).hex(voter.sourcesRoot()).end();
    }

    void writeFlows(SeededProposal proposal, List<Flow> all) throws SQLException {
        for (int number = 0; number < all.size(); number++) {
            Flow flow = all.get(number);
            flows.row().id(proposal.id()).number(number).id(flow.ownerId()).id(flow.targetId());
            flows.number(flow.amount()).text(CanonicalJson.text(flow.pathJson())).end();
            for (UUID viaId : flow.via()) {
                via.row().id(proposal.id()).id(viaId).number(number).end();
            }
        }
    }

    @Override
    public void close() throws SQLException {
        for (RowWriter rows : List.of(electorates, entries, flows, via)) {
            rows.close();
        }
    }
}
