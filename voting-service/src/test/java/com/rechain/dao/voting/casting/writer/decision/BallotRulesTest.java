package com.rechain.dao.voting.casting.writer.decision;

import static com.rechain.dao.voting.box.ballot.Ballots.DURING;
import static com.rechain.dao.voting.box.ballot.Ballots.END;
import static com.rechain.dao.voting.box.ballot.Ballots.START;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.tally.rules.Visibility;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BallotRulesTest {
    private static final BigInteger WEIGHT = BigInteger.valueOf(5);

    private final Box box = Ballots.box();
    private final UUID voter = UUID.randomUUID();

    @ParameterizedTest
    @CsvSource({
        "2026-03-01T09:59:59.999999Z, PENDING",
        "2026-03-01T10:00:00Z,        ACTIVE",
        "2026-03-01T10:00:00.000001Z, ACTIVE",
        "2026-03-02T09:59:59.999999Z, ACTIVE",
        "2026-03-02T10:00:00Z,        TALLYING",
        "2026-03-02T10:00:00.000001Z, TALLYING",
    })
    void theWindowIsHalfOpenToTheMicrosecond(Instant receivedAt, String state) {
        BallotDecision ruling =
                decide(Ballots.cast(box, voter, 1, null, receivedAt), Ballots.open(box), null);

        if (state.equals("ACTIVE")) {
            assertThat(ruling).isEqualTo(new BallotDecision.First(WEIGHT));
        } else {
            assertThat(ruling).isEqualTo(new BallotDecision.NotOpen(state, START, END));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING, PENDING",
        "TALLYING, TALLYING",
        "HELD, HELD",
        "CANCELED, CANCELED",
        "CLOSED, SUCCEEDED"
    })
    void aBoxThatIsNotOpenRefusesBallots(BoxState stored, String named) {
        BoxStatus row = new BoxStatus(box.proposalId(), stored, "SUCCEEDED", START, END);

        assertThat(decide(Ballots.cast(box, voter, 1), row, null))
                .isEqualTo(new BallotDecision.NotOpen(named, START, END));
    }

    @Test
    void aUserWithoutAnEntryIsNotEligible() {
        assertThat(BallotRules.decide(Ballots.cast(box, voter, 1), Ballots.open(box), null, null))
                .isEqualTo(new BallotDecision.NotEligible());
    }

    @Test
    void anEqualBallotIsARepetition() {
        CurrentBallot current = current(1);

        assertThat(decide(Ballots.cast(box, voter, 1), Ballots.open(box), current))
                .isEqualTo(new BallotDecision.Repeat(current));
    }

    @Test
    void anotherChoiceReplacesWhereTheRulesAllowIt() {
        CurrentBallot current = current(1);

        assertThat(decide(Ballots.cast(box, voter, 2), Ballots.open(box), current))
                .isEqualTo(new BallotDecision.Replace(current, WEIGHT));
    }

    @Test
    void anotherChoiceIsRefusedWhereTheRulesForbidChange() {
        Box once = Ballots.box(ChangeOfVote.NONE, Visibility.PUBLIC_LIVE);

        assertThat(decide(Ballots.cast(once, voter, 2), Ballots.open(once), current(1)))
                .isEqualTo(new BallotDecision.AlreadyVoted(1, DURING));
        assertThat(decide(Ballots.cast(once, voter, 1), Ballots.open(once), current(1)))
                .isEqualTo(new BallotDecision.Repeat(current(1)));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, UNTIL_CLOSE, OPEN, WrongRevision",
        "1, 2, UNTIL_CLOSE, OPEN, WrongRevision",
        "2, 1, UNTIL_CLOSE, OPEN, Repeat",
        "2, 2, UNTIL_CLOSE, OPEN, WrongRevision",
        "3, 1, UNTIL_CLOSE, OPEN, Replace",
        "3, 1, NONE, OPEN, Repeat",
        "3, 2, UNTIL_CLOSE, OPEN, Replace",
        "4, 2, UNTIL_CLOSE, OPEN, WrongRevision",
        "2, 2, NONE, OPEN, AlreadyVoted",
        "3, 2, NONE, OPEN, AlreadyVoted",
        "2, 1, UNTIL_CLOSE, CLOSED, Repeat",
        "3, 2, UNTIL_CLOSE, CLOSED, NotOpen"
    })
    void onlyTheNextRevisionReplacesASignedBallot(
            int revision, int option, ChangeOfVote change, BoxState state, String decision) {
        Box ruled = Ballots.box(change, Visibility.PUBLIC_LIVE);
        SubmittedBallot cast =
                Ballots.cast(ruled, voter, option).signedWith(Ballots.signature(revision));
        BoxStatus status = new BoxStatus(ruled.proposalId(), state, null, START, END);
        CurrentBallot second = new CurrentBallot(2, "1", null, WEIGHT, DURING, "{}");

        assertThat(decide(cast, status, second).getClass().getSimpleName()).isEqualTo(decision);
    }

    @Test
    void ofSignedBallotsInOneBatchOnlyOneGetsARevision() {
        SubmittedBallot cast = Ballots.cast(box, voter, 1);
        BatchFacts facts =
                new BatchFacts(
                        Map.of(box.proposalId(), Ballots.open(box)),
                        Map.of(cast.key(), WEIGHT),
                        Map.of(),
                        Map.of(),
                        Map.of());

        BatchPlan plan =
                BatchPlan.of(
                        List.of(
                                cast.signedWith(Ballots.signature(2)),
                                cast.signedWith(Ballots.signature(1)),
                                Ballots.cast(box, voter, 2).signedWith(Ballots.signature(1))),
                        facts);

        assertThat(plan.outcomes())
                .map(CastOutcome::label)
                .containsExactly("wrong-revision", "accepted", "wrong-revision");
    }

    private BallotDecision decide(SubmittedBallot cast, BoxStatus row, CurrentBallot current) {
        return BallotRules.decide(cast, row, WEIGHT, current);
    }

    private static CurrentBallot current(int option) {
        return new CurrentBallot(1, Integer.toString(option), null, WEIGHT, DURING, "{}");
    }
}
