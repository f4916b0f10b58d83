package com.rechain.dao.voting.secret.ballot;

import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.voting.box.ballot.CastOutcome;

/** The outcome of checking an encrypted ballot. */
public sealed interface CheckOutcome {
    /** The ballot goes to the writer. */
    record Valid() implements CheckOutcome {}

    record Invalid(Fault broken) implements CheckOutcome {}

    /** The ballot was not checked, because too many are queued. */
    record Busy() implements CheckOutcome {}

    /** The writer would refuse the ballot, so its proofs were not checked. */
    record Refused(CastOutcome why) implements CheckOutcome {}
}
