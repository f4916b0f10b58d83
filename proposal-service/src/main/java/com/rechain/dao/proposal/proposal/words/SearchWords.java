package com.rechain.dao.proposal.proposal.words;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits texts into words for the full-text index and for searches, ignoring case and accents. In
 * scripts without spaces, every two neighbouring characters count as a word, so that a search finds
 * any part of a sentence.
 */
public final class SearchWords {
    // The maximum word length that InnoDB indexes (innodb_ft_max_token_size).
    private static final int MAX_TOKEN_LENGTH = 84;
    private static final Pattern RUN = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");
    private static final Pattern ACCENTS =
            Pattern.compile("(?<=[\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}])\\p{Mn}+");
    private static final Pattern WITHOUT_SPACES =
            Pattern.compile(
                    "[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\u30FC\\p{IsHangul}\\p{IsThai}\\p{IsLao}"
                            + "\\p{IsKhmer}\\p{IsMyanmar}]+");

    private SearchWords() {}

    /** Returns the words of {@code texts}, each once and encoded, as they are indexed. */
    public static String forIndex(String... texts) {
        Set<String> words = new LinkedHashSet<>();
        for (String text : texts) {
            for (String run : runs(text)) {
                if (hasNoSpaces(run)) {
                    int[] characters = run.codePoints().toArray();
                    for (int i = 0; i < characters.length; i++) {
                        words.add(encode(pair(characters, i)));
                    }
                } else {
                    words.add(encode(run));
                }
            }
        }
        return String.join(" ", words);
    }

    /** Returns the words of a search text in their order. They still have to be encoded. */
    public static List<String> forSearch(String searchText) {
        Set<String> words = new LinkedHashSet<>();
        for (String run : runs(searchText)) {
            int[] characters = run.codePoints().toArray();
            if (hasNoSpaces(run) && characters.length > 1) {
                for (int i = 0; i < characters.length - 1; i++) {
                    words.add(pair(characters, i));
                }
            } else {
                words.add(run);
            }
        }
        return List.copyOf(words);
    }

    /**
     * Encodes a word in ASCII letters and digits, so that the full-text index does not skip it as
     * short or common. The encoding preserves prefixes, so prefix search still works.
     */
    public static String encode(String word) {
        StringBuilder code = new StringBuilder(isAscii(word.codePointAt(0)) ? "xw" : "xu");
        word.codePoints()
                .forEach(c -> {
                    if (isAscii(c)) {
                        code.appendCodePoint(c);
                    } else {
                        code.append("q%05x".formatted(c));
                    }
                });
        return code.substring(0, Math.min(MAX_TOKEN_LENGTH, code.length()));
    }

    /** Splits a text into runs of letters. Scripts with and without spaces are never in one run. */
    private static List<String> runs(String text) {
        List<String> runs = new ArrayList<>();
        Matcher run = RUN.matcher(fold(text));
        while (run.find()) {
            String letters = run.group();
            Matcher unspaced = WITHOUT_SPACES.matcher(letters);
            int end = 0;
            while (unspaced.find()) {
                add(letters.substring(end, unspaced.start()), runs);
                runs.add(unspaced.group());
                end = unspaced.end();
            }
            add(letters.substring(end), runs);
        }
        return runs;
    }

    private static void add(String run, List<String> runs) {
        if (!run.isEmpty()) {
            runs.add(run);
        }
    }

    private static String fold(String text) {
        // First to upper case, then to lower: this makes ß equal to SS, and ς to σ.
        String folded =
                Normalizer.normalize(text, Form.NFKC)
                        .toUpperCase(Locale.ROOT)
                        .toLowerCase(Locale.ROOT);
        String bare = ACCENTS.matcher(Normalizer.normalize(folded, Form.NFD)).replaceAll("");
        return Normalizer.normalize(bare, Form.NFC);
    }

    private static boolean hasNoSpaces(String run) {
        return WITHOUT_SPACES.matcher(run).lookingAt();
    }

    /** Two neighbouring characters, or the last one alone. */
    private static String pair(int[] characters, int i) {
        return new String(characters, i, Math.min(2, characters.length - i));
    }

    private static boolean isAscii(int c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    }
}
