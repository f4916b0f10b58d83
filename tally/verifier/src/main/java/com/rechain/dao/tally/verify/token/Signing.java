package com.rechain.dao.tally.verify.token;

/**
 * How a token holder's ballot was signed: by a key or a contract wallet, and whether the signed
 * message showed the time of the balances.
 */
public enum Signing {
    KEY,
    /** A key has signed the older type, which has that time only within a hash. */
    KEY_WITHOUT_TIME,
    CONTRACT,
    CONTRACT_WITHOUT_TIME,
    /** The platform says that a contract has signed, and no node has confirmed it. */
    CONTRACT_UNCHECKED;

    public boolean isByKey() {
        return this == KEY || this == KEY_WITHOUT_TIME;
    }

    public boolean coversTime() {
        return this == KEY || this == CONTRACT;
    }
}
