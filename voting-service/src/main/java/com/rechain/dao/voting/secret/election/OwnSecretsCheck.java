package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import com.rechain.dao.voting.log.PublicLogConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks in production that the secrets for the public log and for secret votes are set and long
 * enough. A short one could be guessed from the public keys at /log/keys.
 */
@ApplicationScoped
class OwnSecretsCheck implements ProductionCheck {
    private static final int MIN_LENGTH = 24;

    private final PublicLogConfig log;
    private final SecretBallotConfig ballots;

    OwnSecretsCheck(PublicLogConfig log, SecretBallotConfig ballots) {
        this.log = log;
        this.ballots = ballots;
    }

    @Override
    public List<Finding> findings() {
        return Stream.of(
                        check("DAO_PUBLIC_LOG_SECRET", log.secret(), "sign the public log"),
                        check(
                                "DAO_SECRET_BALLOTS_SECRETS",
                                ballots.secrets().map(List::getFirst),
                                "open the keys of secret votes"))
                .flatMap(Optional::stream)
                .toList();
    }

    static Optional<Finding> check(String name, Optional<String> secret, String power) {
        if (secret.isEmpty()) {
            return Optional.of(
                    Finding.warn(
                            name
                                    + " is not set, so the internal secret, which all services have, can "
                                    + power
                                    + ". See docs/runbooks/public-log.md#own-secrets"));
        }
        return secret.filter(text -> text.length() < MIN_LENGTH)
                .map(_ -> Finding.stop(name + " must have at least " + MIN_LENGTH + " characters"));
    }
}
