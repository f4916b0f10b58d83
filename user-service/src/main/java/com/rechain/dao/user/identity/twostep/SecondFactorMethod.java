package com.rechain.dao.user.identity.twostep;

/** The kinds of second factor. */
enum SecondFactorMethod {
    PASSKEY,
    AUTHENTICATOR_APP,
    RECOVERY_CODE
}
