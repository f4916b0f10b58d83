package com.rechain.dao.user.spaces.imports.list.cell;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises the header of a column in any language of the app.
 *
 * @param match how closely the header names {@code meaning}
 */
public record ColumnName(Meaning meaning, Match match) {
    /**
     * From the weakest to the strongest. Of two columns with one meaning, the stronger is taken.
     */
    public enum Match {
        NONE,
        /** The header has a known word, as "Value of shares" does. */
        WORD,
        NAME,
        /** The name that the API documents. */
        API
    }

    private static final ColumnName UNKNOWN = new ColumnName(Meaning.IGNORED, Match.NONE);

    private static final Map<String, Meaning> API =
            Stream.of("USER_ID HANDLE EMAIL ROLE WEIGHT MESSAGE".split(" ", -1))
                    .collect(Collectors.toMap(Cells::normalize, Meaning::valueOf));

    private static final Set<String> EMAIL_WORDS =
            Cells.plainSet("mail email correo courriel البريد");

    private static final Set<String> COUNT_WORDS =
            Cells.plainSet("number no of total held voting Anzahl Zahl der nombre número de عدد");

    /** Headers with these words mark numbers that are not amounts. */
    private static final Set<String> LABEL_WORDS =
            Cells.plainSet(
                    "no nr num id certificate phone telephone mobile tel Telefon teléfono zip postcode"
                            + " PLZ year Jahr año année date Datum fecha since seit Mitgliedsnummer Nummer"
                            + " numéro رقم");

    /** Guesses the meaning of a column from its header. */
    public static ColumnName of(String header) {
        Meaning documented = API.get(header.toLowerCase(Locale.ROOT).replaceAll("[ _-]", ""));
        if (documented != null) {
            return new ColumnName(documented, Match.API);
        }
        // A unit or a remark may follow in brackets.
        int bracket = header.indexOf('(');
        String name = Cells.normalize(bracket > 0 ? header.substring(0, bracket) : header);
        for (Meaning meaning : Meaning.values()) {
            if (API.get(name) == meaning || meaning.hasHeader(name)) {
                return new ColumnName(meaning, Match.NAME);
            }
        }
        List<String> words = Cells.words(header);
        if (words.stream().anyMatch(EMAIL_WORDS::contains)) {
            return new ColumnName(Meaning.EMAIL, Match.WORD);
        }
        if (words.stream().noneMatch(ColumnName::isWeightWord) || isLabel(header)) {
            return UNKNOWN;
        }
        boolean counts =
                words.stream().allMatch(word -> isWeightWord(word) || COUNT_WORDS.contains(word));
        return new ColumnName(Meaning.WEIGHT, counts ? Match.NAME : Match.WORD);
    }

    /** Whether a header marks identifiers, such as member or telephone numbers. */
    public static boolean isLabel(String header) {
        List<String> words = Cells.words(header);
        // "No. of shares" is an amount; "Share no." is an identifier.
        boolean counts = words.size() > 1 && isWeightWord(words.getLast());
        boolean isNumber =
                header.matches("(?s).*[#°].*") || words.reversed().indexOf("number") == 0;
        return !counts && (isNumber || words.stream().anyMatch(LABEL_WORDS::contains));
    }

    static boolean isWeightWord(String word) {
        return Meaning.WEIGHT.hasHeader(word);
    }

    /** Whether the whole header is a name of its meaning. */
    public boolean isExact() {
        return match.compareTo(Match.NAME) >= 0;
    }
}
