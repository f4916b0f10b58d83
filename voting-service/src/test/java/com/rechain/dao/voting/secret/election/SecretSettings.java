package com.rechain.dao.voting.secret.election;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Settings of secret ballots for unit tests. */
public record SecretSettings(Optional<List<String>> secrets, OptionalInt checkers, int backlog)
        implements SecretBallotConfig {
    public static SecretSettings of(String... secrets) {
        return new SecretSettings(Optional.of(List.of(secrets)), OptionalInt.of(1), 100);
    }
}
