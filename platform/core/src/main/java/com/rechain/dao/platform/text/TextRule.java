package com.rechain.dao.platform.text;

import com.rechain.dao.platform.problem.FieldError;
import java.util.Optional;

/**
 * The rule for one kind of text: its length, and whether it has several lines. Applies to text that
 * {@link WrittenText} has cleaned.
 *
 * @param min the minimum number of characters (code points); with 1 or more, some of them must be
 *     visible
 * @param max the maximum number of characters
 * @param lines whether line breaks and tabs are allowed
 */
public record TextRule(int min, int max, boolean lines) {
    public static TextRule line(int min, int max) {
        return new TextRule(min, max, false);
    }

    public static TextRule lines(int min, int max) {
        return new TextRule(min, max, true);
    }

    /** The rule that {@code text}, the value of {@code field}, breaks; empty if it is valid. */
    public Optional<FieldError> check(String field, String text) {
        int length = text.codePointCount(0, text.length());
        if (length < min || length > max || (min > 0 && WrittenText.showsNothing(text))) {
            return Optional.of(
                    new FieldError(
                            field,
                            "length",
                            "It must have %d to %d characters.".formatted(min, max)));
        }
        return WrittenText.flaw(text, lines)
                .map(flaw -> new FieldError(field, "well-formed-text", flaw));
    }
}
