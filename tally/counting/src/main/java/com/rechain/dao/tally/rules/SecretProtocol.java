package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;

/** How the ballots of a secret vote are encrypted. It is frozen with the rules. */
public enum SecretProtocol implements Coded {
    /** The specification of Belenios 3.3.0: elections of version 1 in the group Ed25519. */
    BELENIOS_3_3_0("belenios-3.3.0");

    private final String code;

    SecretProtocol(String code) {
        this.code = code;
    }

    @Override
    public String code() {
        return code;
    }
}
