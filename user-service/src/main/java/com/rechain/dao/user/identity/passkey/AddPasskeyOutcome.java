package com.rechain.dao.user.identity.passkey;

/** The result of registering a passkey. */
sealed interface AddPasskeyOutcome {
    record Added(NewPasskeyView passkey) implements AddPasskeyOutcome {}

    /** The platform's public URL does not support passkeys. */
    record Unavailable() implements AddPasskeyOutcome {}

    /** The passkey does not match a challenge for this account, or the challenge has expired. */
    record Refused() implements AddPasskeyOutcome {}

    /** The passkey is already registered, for this account or another. */
    record Taken() implements AddPasskeyOutcome {}

    record TooMany() implements AddPasskeyOutcome {}
}
