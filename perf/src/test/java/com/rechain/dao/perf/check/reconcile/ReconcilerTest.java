package com.rechain.dao.perf.check.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.check.reconcile.StoredWrites.Account;
import com.rechain.dao.perf.check.reconcile.StoredWrites.Ballot;
import com.rechain.dao.perf.check.reconcile.StoredWrites.Counter;
import com.rechain.dao.perf.check.reconcile.StoredWrites.Numbers;
import com.rechain.dao.perf.check.reconcile.StoredWrites.Proposal;
import com.rechain.dao.perf.request.RequestLine;
import com.rechain.dao.perf.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReconcilerTest {
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final List<Event> events = new ArrayList<>();
    private final List<RequestLine> writes = new ArrayList<>();

    @Test
    void storedBallotsThatWereAcknowledgedMatch() {
        vote(201, "v1", "1");
        vote(201, "v2", "2");
        vote(409, "v3", "2");

        assertThat(compare(Scenario.VOTING).holds()).isTrue();
    }

    @Test
    void aLostBallotIsAMismatch() {
        vote(201, "v1", "1");
        vote(201, "v2", "2");
        ledger.ballots.removeLast();

        assertThat(compare(Scenario.VOTING).mismatches())
                .anyMatch(text ->
                        text.startsWith("ballot p/v2 for 2 was acknowledged but is stored as null"))
                .anyMatch(text -> text.startsWith("the counters of p say"))
                .anyMatch(text -> text.contains("exists for p/v2/1, which is not stored"));
    }

    @Test
    void aBallotWithAnotherChoiceIsAMismatch() {
        vote(201, "v1", "1");
        ledger.ballots.set(0, new Ballot("p", "v1", 1, 1, "2", "1"));

        assertThat(compare(Scenario.VOTING).mismatches())
                .anyMatch(text -> text.startsWith("ballot p/v1 for 1 was acknowledged"));
    }

    @Test
    void twoEventsForOneBallotAreAMismatch() {
        vote(201, "v1", "1");
        events.add(new Event("ballot.recorded.v1", "another", "p/v1/1"));

        assertThat(compare(Scenario.VOTING).mismatches())
                .containsExactly("ballot.recorded.v1 for p/v1/1 exists 2 times");
    }

    @Test
    void aRepeatedDeliveryIsNoMismatch() {
        vote(201, "v1", "1");
        events.add(events.getFirst());

        Reconciliation reconciliation = compare(Scenario.VOTING);

        assertThat(reconciliation.holds()).isTrue();
        assertThat(reconciliation.checked()).containsEntry("events delivered again", 1L);
    }

    @Test
    void aMissingEventIsAMismatch() {
        vote(201, "v1", "1");
        events.clear();

        assertThat(compare(Scenario.VOTING).mismatches())
                .containsExactly("ballot.recorded.v1 for p/v1/1 exists 0 times");
    }

    @Test
    void aStoredBallotThatWasRefusedIsAMismatch() {
        vote(201, "v1", "1");
        writes.set(0, write("vote", 409, "p/v1", "1"));

        assertThat(compare(Scenario.VOTING).mismatches())
                .containsExactly("ballot p/v1 is stored although it was refused");
    }

    @Test
    void aBallotWithoutAResponseMayBeStoredOrNot() {
        vote(201, "v1", "1");
        writes.set(0, write("vote", 0, "p/v1", "1"));
        writes.add(write("vote", 503, "p/v2", "1"));

        assertThat(compare(Scenario.VOTING).holds()).isTrue();
    }

    @Test
    void aWrongCounterIsAMismatch() {
        vote(201, "v1", "1");
        ledger.counters.put("p", Map.of("1", new Counter("1", 2, "2")));

        assertThat(compare(Scenario.VOTING).mismatches())
                .singleElement()
                .asString()
                .startsWith("the counters of p say");
    }

    @Test
    void anAccountUnderAnotherIdIsAMismatch() {
        writes.add(write("register", 201, "id1", "ada"));
        ledger.accounts.add(new Account("id2", "ada"));
        events.add(new Event("user.registered.v1", "e", "id2"));

        assertThat(compare(Scenario.REGISTRATION).mismatchCount()).isEqualTo(1);
    }

    @Test
    void anAccountThatWasNeverAcknowledgedIsAMismatch() {
        ledger.accounts.add(new Account("id", "ghost"));
        events.add(new Event("user.registered.v1", "e", "id"));

        assertThat(compare(Scenario.REGISTRATION).mismatches())
                .containsExactly("account ghost is stored but was never sent");
    }

    @Test
    void aProposalThatIsStoredTwiceIsAMismatch() {
        writes.add(write("draft", 201, "p1", "title"));
        ledger.proposals.add(new Proposal("p1", "title", false));
        ledger.proposals.add(new Proposal("p2", "title", false));
        ledger.numbers = new Numbers(2, 2, 2);

        assertThat(compare(Scenario.PROPOSAL).mismatches())
                .singleElement()
                .asString()
                .startsWith("proposal title was acknowledged as p1");
    }

    @Test
    void anAcknowledgedPublicationThatIsNotStoredIsAMismatch() {
        writes.add(write("draft", 201, "p1", "title"));
        writes.add(write("publish", 200, "p1", "-"));
        ledger.proposals.add(new Proposal("p1", "title", false));
        ledger.numbers = new Numbers(1, 1, 1);

        assertThat(compare(Scenario.PROPOSAL).mismatches())
                .containsExactly("proposal p1 was acknowledged as published and is not");
    }

    @Test
    void aProposalNumberUsedTwiceIsAMismatch() {
        ledger.numbers = new Numbers(1, 1, 2);

        assertThat(compare(Scenario.PROPOSAL).mismatches())
                .containsExactly(
                        "the space counts to number 1, its proposals to 1, and there are 2 of them");
    }

    private Reconciliation compare(Scenario scenario) {
        return new Reconciler(ledger, events).compare(scenario, "x", "s", List.of("p"), writes);
    }

    /** Records a vote, and the ballot, event and counter that follow from its status. */
    private void vote(int status, String voter, String choice) {
        writes.add(write("vote", status, "p/" + voter, choice));
        if (status == 201) {
            ledger.ballots.add(new Ballot("p", voter, 1, 1, choice, "1"));
            events.add(new Event("ballot.recorded.v1", "e" + voter, "p/" + voter + "/1"));
            ledger.counters
                    .computeIfAbsent("p", _ -> new java.util.TreeMap<>())
                    .put(choice, new Counter(choice, 1, "1"));
        }
    }

    private static RequestLine write(String step, int status, String id, String content) {
        return new RequestLine(1, 1, status, step, id, "key", content);
    }
}
