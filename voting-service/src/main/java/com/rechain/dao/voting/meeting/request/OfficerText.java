package com.rechain.dao.voting.meeting.request;

import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import org.jspecify.annotations.Nullable;

/**
 * Validates a text from a meeting's officer (a reason for canceling, an addendum to the minutes) by
 * the same rules as proposal-service, before it goes into the public log.
 */
public final class OfficerText {

    public static final int MAX_LENGTH = 5_000;

    private OfficerText() {}

    /** Validates the text, and returns it cleaned for storage. */
    public static String required(String field, @Nullable String given) {
        String text = given == null ? "" : WrittenText.clean(given);
        if (WrittenText.showsNothing(text)) {
            throw FieldProblems.of(field, "required", "It must not be empty.");
        }
        TextRule.lines(1, MAX_LENGTH)
                .check(field, text)
                .ifPresent(error -> {
                    throw FieldProblems.of(field, error.rule(), error.message());
                });
        return text;
    }
}
