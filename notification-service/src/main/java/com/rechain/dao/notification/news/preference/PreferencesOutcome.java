package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.problem.FieldError;

/** The result of changing preferences. */
public sealed interface PreferencesOutcome {
    /** The preferences are stored. */
    record Changed(PreferencesView preferences) implements PreferencesOutcome {}

    /** The preferences have changed since the caller read them. */
    record Stale() implements PreferencesOutcome {}

    /** The preferences break a rule. */
    record Malformed(FieldError error) implements PreferencesOutcome {}
}
