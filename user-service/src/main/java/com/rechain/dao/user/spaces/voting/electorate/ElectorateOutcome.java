package com.rechain.dao.user.spaces.voting.electorate;

import java.time.Instant;

/** The result of exporting an electorate. */
public sealed interface ElectorateOutcome {
    record Exported(ElectorateView page) implements ElectorateOutcome {}

    /** The instant has not passed yet, so its electorate may still change. */
    record NotYet(Instant now) implements ElectorateOutcome {}

    record UnknownSpace() implements ElectorateOutcome {}
}
