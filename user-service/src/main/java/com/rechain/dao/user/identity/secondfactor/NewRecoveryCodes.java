package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.user.identity.password.PasswordHash;
import java.util.List;

/** Recovery codes that are hashed, but not stored yet. */
public final class NewRecoveryCodes {
    static final NewRecoveryCodes NONE = new NewRecoveryCodes(List.of());

    private final List<Hashed> codes;

    NewRecoveryCodes(List<Hashed> codes) {
        this.codes = List.copyOf(codes);
    }

    record Hashed(RecoveryCode code, PasswordHash hash) {}

    List<Hashed> codes() {
        return codes;
    }

    /** The codes as people see them. */
    List<String> shown() {
        return codes.stream().map(hashed -> hashed.code().shown()).toList();
    }
}
