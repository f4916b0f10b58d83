package com.rechain.dao.voting.casting;

import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.ballot.CastResponse;

/** The outcome of a request to cast a ballot. */
public sealed interface SubmitOutcome {

    /** The ballot breaks a rule of its voting system; the writer never got it. */
    record Invalid(Fault broken) implements SubmitOutcome {}

    /** Too many secret ballots wait for the check of their proofs. */
    record Busy() implements SubmitOutcome {}

    /** The voter is not checked in at the meeting. */
    record NotPresent() implements SubmitOutcome {}

    /** The writer has decided the ballot. */
    record Decided(CastResponse response) implements SubmitOutcome {}
}
