package com.rechain.dao.voting.casting.writer.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.agroal.api.AgroalDataSource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Moves of the end when ballots were queued in another order than they were received. */
@QuarkusTest
class VoteEndMoverIT {
    private static final String FIVE_ARE_ENOUGH =
            "{\"changeOfVote\":\"NONE\",\"ending\":{\"superQuorum\":{\"comparison\":\"GE\",\"amount\":\"5\"}}}";

    FakeUserService users;

    @Inject Votes votes;
    @Inject PrimaryTime time;
    @Inject Ledger ledger;
    @Inject AgroalDataSource primary;

    @Test
    void allBallotsOfASuperQuorumAreBeforeTheNewEnd() throws SQLException {
        FakeSpace space = users.aSpace();
        List<VoterClient> members = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            members.add(VoterClient.of(space.aMember(1)));
        }
        Proposal proposal = votes.open(Proposal.running(space.id()).ruledBy(FIVE_ARE_ENOUGH));
        Box box = ledger.box(proposal.id());
        Instant first = Instant.now().truncatedTo(ChronoUnit.MICROS);
        List<SubmittedBallot> lastCameFirst = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            lastCameFirst.add(
                    new SubmittedBallot(
                            box,
                            members.get(i).userId(),
                            new Choice.Option(1),
                            null,
                            first.plusMillis(5 - i),
                            null,
                            null));
        }

        BatchStore.CommittedBatch written =
                new VoteTransaction(primary, Clock.systemUTC(), time, 0).write(lastCameFirst);

        assertThat(written.outcomes()).hasOnlyElementsOfType(CastOutcome.Accepted.class);
        assertThat(ledger.counters(proposal.id()).total().ballots()).isEqualTo(5);
        assertThat(ledger.row(proposal.id()).endsAt())
                .isEqualTo(first.plusMillis(5).plus(1, ChronoUnit.MICROS));
    }
}
