package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.problem.FieldError;

/** The result of changing preferences. */
public sealed interface PreferencesOutcome {
    /** They are stored. */
    record Changed(PreferencesView preferences) implements PreferencesOutcome {}

    /** They have changed since the caller read them. */
    record Stale() implements PreferencesOutcome {}

    /** They break a rule. */
    record Malformed(FieldError error) implements PreferencesOutcome {}
}
