package com.rechain.dao.voting.casting;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.ballot.CastResponse;

/** The outcome of a request to cast a ballot. */
public sealed interface SubmitOutcome {

    /** The ballot breaks a rule of its voting system; the writer never got it. */
    record Invalid(Fault broken) implements SubmitOutcome {}

    /** Too many ballots wait for the check of their proofs or signatures. */
    record Busy() implements SubmitOutcome {}

    /** The {@link BallotAuthorization} has refused the ballot. */
    record Refused(Problem problem) implements SubmitOutcome {}

    /** The vote needs a sign-in, and the request has no access token. */
    record NotSignedIn() implements SubmitOutcome {}

    /** Like {@link Refused}, but the gateway also counts it against the sender's IP address. */
    record RefusedSignature(Problem problem) implements SubmitOutcome {}

    /** The ballot writer has stored or refused the ballot. */
    record Decided(CastResponse response) implements SubmitOutcome {}
}
