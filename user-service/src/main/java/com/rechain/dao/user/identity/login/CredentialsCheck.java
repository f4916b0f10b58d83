package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import com.rechain.dao.user.identity.password.Argon2Parameters;
import com.rechain.dao.user.identity.password.PasswordConfig;
import com.rechain.dao.user.identity.session.SessionConfig;
import com.rechain.dao.user.identity.token.TokenConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks key, password-hash and cookie settings when the service starts in production. */
@ApplicationScoped
public class CredentialsCheck implements ProductionCheck {
    // Detects the example and development keys, which are 32 equal bytes.
    private static final int MIN_DIFFERENT_CHARACTERS = 8;
    // Verifiers fetch keys every 30 seconds, so a new key is published well before its use.
    private static final Duration MIN_PREPUBLISH = Duration.ofMinutes(1);

    private final TokenConfig tokens;
    private final PasswordConfig passwords;
    private final SessionConfig sessions;

    CredentialsCheck(TokenConfig tokens, PasswordConfig passwords, SessionConfig sessions) {
        this.tokens = tokens;
        this.passwords = passwords;
        this.sessions = sessions;
    }

    @Override
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (tokens.keyEncryptionKey().chars().distinct().count() < MIN_DIFFERENT_CHARACTERS) {
            findings.add(
                    Finding.stop(
                            "dao.tokens.key-encryption-key (DAO_TOKENS_KEY_ENCRYPTION_KEY) must be 32 random bytes"));
        }
        if (tokens.prepublish().compareTo(MIN_PREPUBLISH) < 0) {
            findings.add(
                    Finding.warn(
                            "dao.tokens.prepublish must be at least PT1M: verifiers need up to a minute to fetch a key"));
        }
        Argon2Parameters parameters = Argon2Parameters.of(passwords);
        if (!parameters.isStrongEnough()) {
            findings.add(
                    Finding.warn(
                            "dao.passwords.memory-kib must be at least 19456 and dao.passwords.iterations at least 2,"
                                    + " not %d and %d"
                                            .formatted(
                                                    parameters.memoryKib(),
                                                    parameters.iterations())));
        }
        if (!sessions.secureCookie()) {
            findings.add(
                    Finding.warnUnlessTrial(
                            "dao.sessions.secure-cookie must be true, or refresh tokens travel over plain HTTP"));
        }
        return List.copyOf(findings);
    }
}
