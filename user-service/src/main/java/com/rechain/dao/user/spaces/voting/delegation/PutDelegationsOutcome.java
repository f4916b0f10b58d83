package com.rechain.dao.user.spaces.voting.delegation;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** The result of changing delegations. */
sealed interface PutDelegationsOutcome {
    record Delegated(DelegationsView all) implements PutDelegationsOutcome {}

    record UnknownSpace() implements PutDelegationsOutcome {}

    /** The caller is not a member and has no weight to delegate. */
    record NotAMember() implements PutDelegationsOutcome {}

    record ToOneself() implements PutDelegationsOutcome {}

    record ExpiryPassed(Instant now) implements PutDelegationsOutcome {}

    record DelegatesNotMembers(List<UUID> delegateIds) implements PutDelegationsOutcome {}

    record TooManyScopes(int max) implements PutDelegationsOutcome {}
}
