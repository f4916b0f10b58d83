package com.rechain.dao.proposal.search.query;

import com.rechain.dao.proposal.proposal.words.SearchWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns a search text into an expression of the boolean full-text mode. Every word must match; the
 * beginning of a word is enough. Only letters and digits pass, so nothing in the text can act as an
 * operator.
 */
public final class SearchTerms {
    /** The longest search text that is accepted. */
    public static final int MAX_LENGTH = 200;

    private static final int MAX_TERMS = 10;
    private static final int MAX_SHORT_WORD_LENGTH = 2;
    // Nearly every proposal contains these. They only make a search with other words slower.
    private static final Set<String> STOP_WORDS =
            Set.of(
                    "a", "about", "an", "and", "are", "as", "at", "be", "by", "for", "from", "in",
                    "is", "it", "of", "on", "or", "that", "the", "this", "to", "we", "will",
                    "with");

    private SearchTerms() {}

    /** The expression for {@code text}; empty if it has no words. */
    public static Optional<String> expression(String text) {
        List<String> words = SearchWords.forSearch(text);
        List<String> uncommon = words.stream().filter(word -> !STOP_WORDS.contains(word)).toList();
        List<String> terms = uncommon.isEmpty() ? words : uncommon;
        return terms.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        terms.stream()
                                .limit(MAX_TERMS)
                                .map(word -> term(word, terms.size() == 1))
                                .collect(Collectors.joining(" ")));
    }

    /**
     * Too many words begin with the same one or two letters. So a word that short must match as a
     * whole, unless it is the only one.
     */
    private static String term(String word, boolean alone) {
        boolean whole = !alone && word.length() <= MAX_SHORT_WORD_LENGTH && word.charAt(0) < 0x7F;
        return '+' + SearchWords.encode(word) + (whole ? "" : "*");
    }
}
