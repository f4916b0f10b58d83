package com.rechain.dao.proposal.proposal.api;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules for a comment, a reason or a note: a text of 1 to 5,000 characters is required. */
public final class RequiredText {
    /** The maximum length, in characters. */
    public static final int MAX_LENGTH = 5_000;

    private static final TextRule RULE = TextRule.lines(1, MAX_LENGTH);

    private RequiredText() {}

    /** The text in the form in which it is stored. */
    public static @Nullable String clean(@Nullable String given) {
        return given == null ? null : WrittenText.clean(given);
    }

    /** Validates the cleaned {@code text} of {@code field}, and returns the error, if any. */
    public static Optional<FieldError> check(String field, @Nullable String text) {
        if (text == null || WrittenText.showsNothing(text)) {
            return Optional.of(new FieldError(field, "required", "It must not be empty."));
        }
        return RULE.check(field, text);
    }
}
