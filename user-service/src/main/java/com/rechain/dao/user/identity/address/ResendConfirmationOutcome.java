package com.rechain.dao.user.identity.address;

import java.time.Duration;

/** The result of asking for another mail to confirm an address. */
public sealed interface ResendConfirmationOutcome {
    record Requested() implements ResendConfirmationOutcome {}

    /** The address is confirmed, or the account has none. */
    record NothingToConfirm() implements ResendConfirmationOutcome {}

    record Throttled(Duration delay) implements ResendConfirmationOutcome {}
}
