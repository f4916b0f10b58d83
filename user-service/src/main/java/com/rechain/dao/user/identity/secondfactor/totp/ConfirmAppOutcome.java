package com.rechain.dao.user.identity.secondfactor.totp;

import java.util.List;

/** The result of sending the first code of a new authenticator app. */
sealed interface ConfirmAppOutcome {
    /**
     * The app is a second factor.
     *
     * @param recoveryCodes to show; empty if there are no new ones, or if the same code has
     *     confirmed the app before
     */
    record Confirmed(List<String> recoveryCodes) implements ConfirmAppOutcome {}

    record WrongCode() implements ConfirmAppOutcome {}

    /** No setup is pending, or it has expired. */
    record NothingToConfirm() implements ConfirmAppOutcome {}
}
