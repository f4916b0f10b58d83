package com.rechain.dao.user.identity.address.change;

import java.time.Duration;

/** The result of requesting a new email address. */
public sealed interface EmailChangeOutcome {
    /** A link was mailed, whether or not the address belongs to another account. */
    record Requested() implements EmailChangeOutcome {}

    record WrongPassword() implements EmailChangeOutcome {}

    /** There were too many wrong passwords. */
    record TooManyPasswords(Duration delay) implements EmailChangeOutcome {}

    /** Too many mails were asked for. */
    record TooManyMails(Duration delay) implements EmailChangeOutcome {}
}
