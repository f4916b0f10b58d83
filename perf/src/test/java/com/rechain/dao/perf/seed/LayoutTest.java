package com.rechain.dao.perf.seed;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.seed.layout.ElectoralRoll;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededOutcomes;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.perf.seed.layout.SeededProposal.Stage;
import com.rechain.dao.perf.seed.layout.Turnout;
import com.rechain.dao.perf.seed.rows.ProposalRows;
import com.rechain.dao.perf.seed.rows.RowSink;
import com.rechain.dao.perf.seed.rows.TemplateRows;
import com.rechain.dao.perf.seed.rows.UserRows;
import com.rechain.dao.perf.seed.rows.VotingRows;
import com.rechain.dao.services.Schema;
import com.rechain.dao.tally.ballot.Tally;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LayoutTest {
    private static final Instant AT = Instant.parse("2026-11-26T00:00:00Z");
    private static final SeedSize SMALL = new SeedSize(300, 250, 4_000, 200, 7, AT);

    private final SeedLayout layout = new SeedLayout(SMALL);

    @Test
    void theNumberOfVotesMatchesTheSize() {
        long votes = 0;
        for (int i = 0; i < SMALL.proposals(); i++) {
            SeededProposal proposal = layout.proposal(i);
            ElectoralRoll roll = new ElectoralRoll(layout, proposal.space());
            Tally tally = new Turnout(layout, roll, proposal).tally();
            assertThat(tally.total().ballots()).isEqualTo(proposal.votes());
            votes += proposal.votes();
        }

        assertThat(votes).isEqualTo(SMALL.votes());
        assertThat(layout.proposal(0).votes()).isEqualTo(SMALL.largest());
    }

    @Test
    void ballotsAreCastInTheVotingPeriodAndInThePast() {
        for (int i = 0; i < SMALL.proposals(); i++) {
            SeededProposal proposal = layout.proposal(i);
            Turnout turnout =
                    new Turnout(layout, new ElectoralRoll(layout, proposal.space()), proposal);
            for (int member = 0; member < layout.members(proposal.space()); member++) {
                if (turnout.castsBallot(member)) {
                    assertThat(turnout.castAt(member))
                            .isAfter(proposal.startsAt())
                            .isBefore(proposal.endsAt())
                            .isBefore(AT);
                }
            }
        }
    }

    @Test
    void idsAscendAndAreUnique() {
        Set<UUID> seen = new HashSet<>();
        String last = "";
        for (int i = 0; i < 2_000; i++) {
            UUID id = layout.ids().account(i);
            assertThat(id.version()).isEqualTo(7);
            assertThat(id.variant()).isEqualTo(2);
            assertThat(id.toString()).isGreaterThan(last);
            assertThat(seen.add(id)).isTrue();
            last = id.toString();
        }
    }

    @Test
    void everyStageOccurs() {
        List<Stage> stages = new ArrayList<>();
        for (int i = 0; i < SMALL.proposals(); i++) {
            stages.add(layout.proposal(i).stage());
        }

        assertThat(stages).contains(Stage.values());
        assertThat(layout.proposal(0).stage()).isEqualTo(Stage.OPEN);
    }

    @Test
    void someMembersOfASmallSpaceDelegate() {
        ElectoralRoll roll = new ElectoralRoll(layout, 1);

        assertThat(roll.flows()).isNotEmpty();
        assertThat(roll.inPerson()).isLessThan(roll.size());
    }

    @Test
    void theSameSeedGivesTheSameRows() throws SQLException {
        assertThat(rows(SMALL)).isEqualTo(rows(SMALL));
        assertThat(rows(new SeedSize(300, 250, 4_000, 200, 8, AT))).isNotEqualTo(rows(SMALL));
    }

    private static List<String> rows(SeedSize size) throws SQLException {
        List<String> rows = new ArrayList<>();
        RowSink sink = (_, sql, _) -> rows.add(sql.toString());
        SeedLayout layout = new SeedLayout(size);
        new UserRows(layout, sink).write();
        new ProposalRows(layout, sink, new SeededOutcomes(layout)).write();
        try (VotingRows voting = new VotingRows(layout, sink, new SeededOutcomes(layout))) {
            voting.write();
        }
        for (Schema schema : Schema.values()) {
            new TemplateRows(layout, sink).write(schema);
        }
        return rows;
    }
}
