package com.rechain.dao.perf.check.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.check.reconcile.BallotAttemptComparison.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BallotAttemptComparisonTest {
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final List<BallotAttempt> intents = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    @BeforeEach
    void aVoterHasChangedTheVoteAndWasRefusedOnce() {
        for (int revision = 1; revision <= 2; revision++) {
            intents.add(new BallotAttempt("ada", "k" + revision, revision, 200, "r" + revision));
            ledger.revisions.add(
                    new StoredWrites.Revision(
                            "ada", revision, "" + revision, "k" + revision, "r" + revision, 1));
            events.add(new Event("ballot.recorded.v1", "e" + revision, "p/ada/" + revision));
        }
        intents.add(new BallotAttempt("ada", "k3", 9, 422, null));
        ledger.ballots.add(new StoredWrites.Ballot("p", "ada", 2, 2, "2", "1"));
        ledger.counters.put("p", Map.of("2", new StoredWrites.Counter("2", 1, "1")));
        Stream.of(
                        "proposal.published",
                        "electorate.ready",
                        "proposal.started",
                        "result.certified",
                        "proposal.concluded")
                .forEach(step -> events.add(new Event(step + ".v1", step, "p")));
    }

    @Test
    void aVoteThatAgreesHoldsEvenIfEventsCameTwice() {
        events.addAll(List.copyOf(events));

        assertThat(findings().all().mismatches()).isEmpty();
    }

    @Test
    void aReplacedBallotThatIsGoneIsLost() {
        ledger.revisions.removeFirst();

        assertThat(findings().lost()).isEqualTo(1);
        assertThat(findings().all().holds()).isFalse();
    }

    @Test
    void aBallotWithAnotherReceiptIsLost() {
        intents.set(0, new BallotAttempt("ada", "k1", 1, 200, "another"));

        assertThat(findings().lost()).isEqualTo(1);
    }

    @Test
    void aKeyThatIsStoredTwiceIsDouble() {
        ledger.revisions.add(new StoredWrites.Revision("ada", 3, "1", "k1", "r3", 1));

        assertThat(findings().doubled()).isEqualTo(1);
        assertThat(findings().all().mismatches())
                .contains("the ballots that count are not the latest revisions");
    }

    @Test
    void everyOtherDifferenceIsNamed() {
        intents.set(0, new BallotAttempt("ada", "k1", 1, 409, null));
        intents.set(1, new BallotAttempt("ada", "k4", 1, 503, null));
        ledger.revisions.set(0, new StoredWrites.Revision("ada", 1, "1", "k1", "r1", 0));
        events.add(new Event("result.certified.v1", "again", "p"));

        assertThat(findings().all().mismatches())
                .containsExactly(
                        "ballot k1 is stored although it was refused with 409",
                        "ballot k4 still gets 503 when it is sent again",
                        "ballot k2 is stored but was never cast",
                        "ballot k1 is in the log 0 times",
                        "result.certified.v1 for p exists 2 times");
    }

    private Findings findings() {
        return BallotAttemptComparison.of("p", intents, ledger, events);
    }
}
