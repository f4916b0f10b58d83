package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.token.WaitingFor;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation.Failure;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Supplies the voters and weights for one kind of vote. */
public interface WeightSource {
    /** Reads the first page of voters, so it throws if user-service cannot serve it yet. */
    ElectorateSource open(FreezeLease lease, Box box, int pageSize);

    /** The failure if it is too late to open the vote; empty if it may still open. */
    default Optional<Failure> missedDeadline(Box box, Instant now) {
        return Optional.empty();
    }

    /** Decides what follows a failed attempt. Rethrowing leads to a retry with backoff. */
    default Recovery recover(Box box, RuntimeException cause, Instant now) {
        throw cause;
    }

    /** The next step after a failed attempt. */
    sealed interface Recovery {
        /** The vote can never open. */
        record Cancel(Failure failure) implements Recovery {}

        /** The weights are not ready yet, which is expected. */
        record Wait(Duration pause, WaitingFor reason) implements Recovery {}

        /** The attempt failed unexpectedly, which is logged. */
        record Retry(Duration pause, WaitingFor reason) implements Recovery {}
    }
}
