package com.rechain.dao.user.spaces.voting.delegation.export;

import java.time.Instant;

/** The result of exporting the delegations at an instant. */
sealed interface DelegationExportOutcome {
    record Exported(DelegationExportView page) implements DelegationExportOutcome {}

    /** The instant has not passed yet, so its delegations may still change. */
    record NotYet(Instant now) implements DelegationExportOutcome {}

    record UnknownSpace() implements DelegationExportOutcome {}
}
