package com.rechain.dao.user.identity.credential.method;

/** The result of removing a sign-in method. */
public sealed interface RemovalOutcome {
    record Removed() implements RemovalOutcome {}

    /** The account does not have it, or is not active. */
    record Unknown() implements RemovalOutcome {}

    /** Not removed, because it is the account's last sign-in method. */
    record LastMethod() implements RemovalOutcome {}
}
