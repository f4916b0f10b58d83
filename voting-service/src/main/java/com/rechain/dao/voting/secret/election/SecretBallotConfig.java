package com.rechain.dao.voting.secret.election;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The keys of secret votes, and how much of an instance their proofs may take. */
@ConfigMapping(prefix = "dao.secret-ballots")
public interface SecretBallotConfig {
    /**
     * The secrets under which the keys of running secret votes are stored, separated by commas. The
     * first is used for new votes. The internal secret always follows them.
     */
    Optional<List<String>> secrets();

    /** The number of threads that check proofs; by default half of the processors. */
    OptionalInt checkers();

    /**
     * How many answers may wait for each checker of proofs. A ballot beyond that gets a 429, except
     * in the last minute of its vote.
     */
    @WithDefault("120")
    @Min(100)
    int backlog();
}
