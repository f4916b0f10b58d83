package com.rechain.dao.user.identity.address.change;

import java.time.Duration;

/** The result of requesting a new email address. */
public sealed interface ChangeOutcome {
    /** A link was mailed, whether or not the address belongs to another account. */
    record Requested() implements ChangeOutcome {}

    record WrongPassword() implements ChangeOutcome {}

    /** There were too many wrong passwords. */
    record TooManyPasswords(Duration delay) implements ChangeOutcome {}

    /** Too many mails were asked for. */
    record TooManyMails(Duration delay) implements ChangeOutcome {}
}
