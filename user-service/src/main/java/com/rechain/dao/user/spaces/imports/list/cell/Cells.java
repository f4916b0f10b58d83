package com.rechain.dao.user.spaces.imports.list.cell;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Trims the cells of uploaded lists, normalizes them for comparing, and quotes them. */
public final class Cells {
    private static final int MAX_QUOTED_LENGTH = 60;
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");
    private static final Pattern TRANSCRIBED = Pattern.compile("(?<=[ao]|(?<![aeq])u)e|\\u0640");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private Cells() {}

    /**
     * Removes white space and invisible characters around {@code cell}. Text from spreadsheets and
     * web pages often has them.
     */
    public static String trim(String cell) {
        int from = 0;
        int to = cell.length();
        while (from < to && isInvisible(cell.charAt(from))) {
            from++;
        }
        while (from < to && isInvisible(cell.charAt(to - 1))) {
            to--;
        }
        return cell.substring(from, to);
    }

    private static boolean isInvisible(char character) {
        return character <= ' '
                || Character.isSpaceChar(character)
                || Character.getType(character) == Character.FORMAT;
    }

    /** The words of {@code text} in lower case, without accents and signs, for comparing. */
    public static List<String> words(String text) {
        String decomposed = Normalizer.normalize(shorten(text), Normalizer.Form.NFKD);
        String folded = ACCENTS.matcher(decomposed).replaceAll("").toLowerCase(Locale.ROOT);
        return WORD.matcher(folded).results().map(MatchResult::group).toList();
    }

    /** The words of a name: the same for "Müller, Hans", "Hans Mueller" and "HANS MULLER". */
    public static List<String> nameWords(String name) {
        String turned = shorten(name).replaceFirst("^([^,(]*),([^(]*)", "$2 $1 ");
        String folded = String.join(" ", words(turned)).replace("ß", "ss").replace('ı', 'i');
        folded = folded.replace('ø', 'o').replace('ł', 'l').replace('ة', 'ه').replace('ى', 'ي');
        return words(TRANSCRIBED.matcher(folded).replaceAll(""));
    }

    /** The same text for all spellings of a name, and all orders of its words. */
    public static String nameKey(String name) {
        return String.join(" ", nameWords(name).stream().sorted().toList());
    }

    /** Whether both texts are non-empty and different. */
    public static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    public static boolean hasDigit(String cell) {
        return cell.chars().anyMatch(Character::isDigit);
    }

    /** Normalizes a member number. Strips leading zeros, because spreadsheets drop them. */
    public static String numberKey(String number) {
        return normalize(number).replaceFirst("^0+", "");
    }

    /** Joins the normalized words, so that "User ID" and "user_id" compare equal. */
    public static String normalize(String text) {
        return String.join("", words(text));
    }

    static Set<String> plainSet(String words) {
        return Stream.of(words.strip().split("\\s+", -1))
                .map(Cells::normalize)
                .collect(Collectors.toSet());
    }

    /** {@code cell} in quotes, shortened if it is long. */
    public static String quote(String cell) {
        return "\"" + shorten(cell) + "\"";
    }

    /** {@code text}, shortened if it is too long for a message. */
    public static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= MAX_QUOTED_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_QUOTED_LENGTH)) + "…";
    }

    /** The end of a message such as {@code , not "12x"}; empty for an empty cell. */
    public static String butNotSuffix(@Nullable String cell) {
        return cell == null || cell.isEmpty() ? "" : ", not " + quote(cell);
    }

    /** {@code cell} without the separator that is left at its end when it is copied from a list. */
    static String withoutSeparator(String cell) {
        return !cell.isEmpty() && ";,،؛".indexOf(cell.charAt(cell.length() - 1)) >= 0
                ? trim(cell.substring(0, cell.length() - 1))
                : cell;
    }
}
