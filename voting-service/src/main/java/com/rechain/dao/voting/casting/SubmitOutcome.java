package com.rechain.dao.voting.casting;

import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.ballot.CastResponse;
import com.rechain.dao.voting.box.electorate.holder.HolderView;

/** The outcome of a request to cast a ballot. */
public sealed interface SubmitOutcome {

    /** The ballot breaks a rule of its voting system; the writer never got it. */
    record Invalid(Fault broken) implements SubmitOutcome {}

    /** Too many ballots wait for the check of their proofs or signatures. */
    record Busy() implements SubmitOutcome {}

    /** The voter is not checked in at the meeting. */
    record NotPresent() implements SubmitOutcome {}

    /** The voter is barred from this vote of a meeting. */
    record Excluded() implements SubmitOutcome {}

    /** The sender does not hold all the weight of the member whose ballot it is. */
    record NoProxy() implements SubmitOutcome {}

    /** A guest has sent a ballot for an ordinary vote. */
    record NotSignedIn() implements SubmitOutcome {}

    /** A ballot for a token vote has no signature. */
    record Unsigned() implements SubmitOutcome {}

    /** The voter has not signed this ballot. */
    record FalseSignature() implements SubmitOutcome {}

    /** No node could check the signature. */
    record Unchecked() implements SubmitOutcome {}

    /** The address has no weight in this token vote. */
    record NotListed(HolderView holder) implements SubmitOutcome {}

    /** The writer has decided the ballot. */
    record Decided(CastResponse response) implements SubmitOutcome {}
}
