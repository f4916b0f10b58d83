package com.rechain.dao.notification.routing.announcement;

import java.time.Duration;

/** The result of an admin's request to remind those who have not voted. */
public sealed interface RemindOutcome {
    record Announced() implements RemindOutcome {}

    /** Voting has not begun, or is over. */
    record NotOpen() implements RemindOutcome {}

    /** This kind of vote has no reminders. */
    record NoReminders() implements RemindOutcome {}

    /** The last reminder was too recent. */
    record TooSoon(Duration retryAfter) implements RemindOutcome {}
}
