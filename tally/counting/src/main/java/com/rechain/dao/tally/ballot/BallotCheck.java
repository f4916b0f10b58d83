package com.rechain.dao.tally.ballot;

import com.rechain.dao.tally.json.Fault;

/** The result of validating a ballot: either its parsed choice, or the rule that it breaks. */
public sealed interface BallotCheck {

    record Valid(Choice choice) implements BallotCheck {}

    /** The ballot must be refused, and must not be stored. */
    record Invalid(Fault broken) implements BallotCheck {}

    static BallotCheck invalid(String place, String rule, String message) {
        return new Invalid(new Fault(place, rule, message));
    }
}
