package com.rechain.dao.user.identity.mail;

/** The notification mails that have no link. */
public enum MailNotice {
    /** The account was used on a device for the first time. */
    SIGN_IN_FROM_NEW_DEVICE,
    /** The account's email address has changed. Sent to the old and the new address. */
    ADDRESS_CHANGED,
    /** The account has a new password. */
    PASSWORD_CHANGED,
    /** An identity at the OpenID Connect provider was linked to the account. */
    IDENTITY_ADDED,
    /** An identity at the OpenID Connect provider was unlinked. */
    IDENTITY_REMOVED,
    /** A new API token lets a program act for the account. */
    PROGRAM_TOKEN_CREATED,
    /** The account was suspended. The message says why. */
    ACCOUNT_SUSPENDED,
    /** The account can be used again. */
    ACCOUNT_RESTORED,
    /** The account has a new passkey. */
    PASSKEY_ADDED,
    /** An authenticator app was added or replaced. */
    AUTHENTICATOR_APP_ADDED,
    /** A passkey or the authenticator app was removed. */
    SECOND_FACTOR_REMOVED,
    /** The account has new recovery codes, and the old ones have stopped working. */
    RECOVERY_CODES_REPLACED,
    /** A sign-in was completed with a recovery code. */
    RECOVERY_CODE_USED,
    /** The right password was followed by many wrong codes. */
    WRONG_CODES
}
