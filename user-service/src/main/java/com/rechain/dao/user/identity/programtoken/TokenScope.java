package com.rechain.dao.user.identity.programtoken;

import java.util.Locale;

/** What a program may do with a user's API token. Each scope includes those before it. */
public enum TokenScope {
    /** Read what the owner can read. */
    READ,
    /** Also cast and withdraw ballots. */
    VOTE,
    /**
     * Also everything else, but not the account itself (its password, address and tokens), and not
     * what the owner may do as an operator of the platform.
     */
    MANAGE;

    /** The value of the claim {@code scope} in access tokens. */
    String claim() {
        return name().toLowerCase(Locale.ROOT);
    }
}
