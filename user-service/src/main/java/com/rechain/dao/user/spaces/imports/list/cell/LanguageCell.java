package com.rechain.dao.user.spaces.imports.list.cell;

import com.rechain.dao.user.shared.text.LanguageTag;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the language of a person in a table: a tag such as de-CH, or a name such as Deutsch. */
public final class LanguageCell {
    /** The languages of the web app and emails. A cell may name each in any of them. */
    private static final List<Locale> LANGUAGES =
            Stream.of("en", "de", "es", "fr", "ar").map(Locale::forLanguageTag).toList();

    // BCP 47 also allows words of up to eight letters, which would let any typo pass.
    private static final Pattern TAG = Pattern.compile("[A-Za-z]{2,3}(-.*)?");

    private LanguageCell() {}

    /** The BCP 47 tag; empty if {@code text} names no language. */
    public static Optional<String> tag(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String tag = text.replace('_', '-');
        if (TAG.matcher(tag).matches() && LanguageTag.Check.isTag(tag)) {
            return Optional.of(Locale.forLanguageTag(tag).toLanguageTag());
        }
        return LANGUAGES.stream()
                .filter(language ->
                        LANGUAGES.stream()
                                .map(language::getDisplayLanguage)
                                .anyMatch(text::equalsIgnoreCase))
                .map(Locale::toLanguageTag)
                .findFirst();
    }
}
