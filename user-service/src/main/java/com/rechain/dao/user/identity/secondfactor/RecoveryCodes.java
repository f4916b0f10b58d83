package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.secondfactor.NewRecoveryCodes.Hashed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Codes for people who have lost their other second factors. Each works once. They are short, so
 * they are hashed like passwords.
 */
@ApplicationScoped
public class RecoveryCodes {
    private static final String INSERT =
            "INSERT INTO recovery_code (account_id, number, code_hash, created_at) VALUES (?, ?, ?, ?)";
    private static final String FIND =
            "SELECT code_hash FROM recovery_code WHERE account_id = ? AND number = ? AND used_at IS NULL";
    private static final String USE =
            "UPDATE recovery_code SET used_at = ?"
                    + " WHERE account_id = ? AND number = ? AND code_hash = ? AND used_at IS NULL";

    private final PasswordHasher hasher;
    private final Primary primary;
    private final Clock clock;

    RecoveryCodes(PasswordHasher hasher, Primary primary, Clock clock) {
        this.hasher = hasher;
        this.primary = primary;
        this.clock = clock;
    }

    /** A code that was right when it was entered, and that can still be used. */
    public record Match(int number, PasswordHash hash) {}

    /**
     * Makes ten codes. Call it outside of a transaction, because hashing takes time.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    NewRecoveryCodes make() {
        return new NewRecoveryCodes(
                IntStream.range(0, RecoveryCode.COUNT)
                        .mapToObj(RecoveryCode::make)
                        .map(code -> new Hashed(code, hasher.hash(code.text())))
                        .toList());
    }

    /** Replaces the codes of the account, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    void replace(UUID accountId, NewRecoveryCodes codes) {
        Instant now = clock.instant();
        deleteAll(accountId);
        for (Hashed hashed : codes.codes()) {
            Sql.of(INSERT, accountId, hashed.code().number(), hashed.hash().phc(), now)
                    .update(primary);
        }
    }

    void deleteAll(UUID accountId) {
        Sql.of("DELETE FROM recovery_code WHERE account_id = ?", accountId).update(primary);
    }

    /**
     * Compares {@code typed} with the account's codes. Changes nothing.
     *
     * @throws HashPoolFullException if too many passwords are waiting to be hashed
     */
    public Optional<Match> match(UUID accountId, String typed) {
        return RecoveryCode.parse(typed)
                .flatMap(code ->
                        find(accountId, code.number())
                                .filter(hash -> hasher.matches(code.text(), hash))
                                .map(hash -> new Match(code.number(), hash)));
    }

    private Optional<PasswordHash> find(UUID accountId, int number) {
        return Sql.of(FIND, accountId, number)
                .first(primary, row -> PasswordHash.parse(row.getString("code_hash")));
    }

    /** Marks a code as used, in the current transaction. Returns false if it already was. */
    @Transactional(TxType.MANDATORY)
    public boolean use(UUID accountId, Match match) {
        return Sql.of(USE, clock.instant(), accountId, match.number())
                        .with(match.hash().phc())
                        .update(primary)
                == 1;
    }
}
