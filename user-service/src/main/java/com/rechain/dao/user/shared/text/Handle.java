package com.rechain.dao.user.shared.text;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A user's short unique name. It is case-folded, so that two handles cannot differ only in case.
 *
 * @param text 3 to 32 of the characters {@code a-z 0-9 _ -}
 */
public record Handle(String text) {
    /** The handles of closed accounts begin with this. It cannot be chosen. */
    public static final String CLOSED_PREFIX = "deleted-";

    private static final Pattern FORM = Pattern.compile("[a-z0-9_-]{3,32}");

    /** The handle in {@code text}; empty if the text is not one. */
    public static Optional<Handle> parse(String text) {
        if (text.length() > 64) {
            return Optional.empty();
        }
        String folded = CaseFolding.fold(text);
        return FORM.matcher(folded).matches() && !folded.startsWith(CLOSED_PREFIX)
                ? Optional.of(new Handle(folded))
                : Optional.empty();
    }
}
