package com.rechain.dao.user.spaces.imports.list.cell;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The person that a cell of an uploaded member list identifies.
 *
 * @param text the email address, handle or id, without surrounding text
 * @param name the name beside an address, as in {@code Ada <ada@example.org>}; may be empty
 */
public record PersonCell(PersonReference person, String text, String name) {
    private static final int MAX_LENGTH = 600;
    private static final String ADDRESS = "(?i:mailto:)?(?<address>[^\\s<>()\\[\\]\",;:]+?)";

    /** The ways to write an email address. Each captures {@code address} and {@code name}. */
    private static final List<Pattern> FORMS =
            Stream.of(
                            "(?<name>[^<>]*?)\\s*[<\\[(]\\s*'?" + ADDRESS + "'?\\s*[>\\])]",
                            "['\"]?" + ADDRESS + "['\"]?\\.?(?:\\s*\\((?<name>[^@]*)\\))?",
                            "(?<name>[^@]+?)(?::|\\s[-–])\\s+" + ADDRESS,
                            // Requires two words: a single one could be part of a mistyped address.
                            "(?<name>\\p{Lu}[^@\\s]*\\s[^@]*?\\p{Lu}[^@\\s]*)\\s+" + ADDRESS)
                    .map(Pattern::compile)
                    .toList();

    private static final Pattern BULLET = Pattern.compile("^(?:[-*•–]|\\d{1,4}[.)])\\s+");
    // Exports put an apostrophe before text that a spreadsheet would run as a formula.
    private static final Pattern FORMULA_ESCAPE = Pattern.compile("^'(?=[=+@-])");
    // Cells that do not mean "no address": a domain, a formula error or a misplaced number.
    private static final Pattern NOT_NONE =
            Pattern.compile("[\\p{L}\\d]{2}\\.\\p{L}{2}|^#|^[1-9]\\d{0,4}([.,]\\d+)?$");
    private static final Pattern NAME =
            Pattern.compile(
                    "(?:[^\\s\\d:=@]+ ){1,5}(?:[^\\s\\d]*[\\p{Lu}\\p{Lo}][^\\s\\d:@]+|\\p{L}+\\.|\\(.*\\))");
    private static final Pattern QUOTES = Pattern.compile("^['\"]+|['\"]+$");
    private static final Pattern TYPED_HANDLE =
            Pattern.compile("@[\\w-]{3,32}|(?=.*[a-z])[a-z0-9_-]{3,32}");
    private static final Pattern NEARLY_ADDRESS =
            Pattern.compile("@|[(\\[]at[)\\]]|\\p{L}\\.\\p{Ll}{2,}$");

    /** A placeholder for a row that has no email address. */
    public static PersonCell withoutAddress(String name) {
        return new PersonCell(new PersonReference(PersonReference.Kind.EMAIL, ""), "", name);
    }

    /** Whether a text has the form of a full name: a few words, of which the last has a capital. */
    public static boolean isName(String text) {
        return text.length() <= MAX_LENGTH
                && NAME.matcher(stripListMarks(text).replaceAll("\\h+", " ")).matches();
    }

    /**
     * The person in a cell of a column of this kind. An address and {@code @handle} are understood
     * in any column.
     */
    public static Optional<PersonCell> read(PersonReference.Kind kind, String cell) {
        String text = stripListMarks(cell);
        return as(kind, text, "")
                .or(() ->
                        text.startsWith("@")
                                ? as(PersonReference.Kind.HANDLE, text.substring(1), "")
                                : address(cell));
    }

    /** Extracts the email address from a cell, also in forms such as {@code Ada <…>}. */
    public static Optional<PersonCell> address(String cell) {
        if (cell.length() > MAX_LENGTH || cell.indexOf('@') < 0) {
            return Optional.empty();
        }
        String text = stripListMarks(cell);
        return FORMS.stream()
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .flatMap(form ->
                        as(PersonReference.Kind.EMAIL, form.group("address"), name(form)).stream())
                .findFirst();
    }

    /** Whether a cell without a header is a handle rather than a name or a number. */
    public static boolean isTypedHandle(String cell) {
        return cell.length() <= MAX_LENGTH && TYPED_HANDLE.matcher(stripListMarks(cell)).matches();
    }

    /** Whether an email cell means "no address": it is empty, or says "by post" or the like. */
    public static boolean meansNoAddress(String cell) {
        return !resemblesAddress(cell) && !NOT_NONE.matcher(cell).find() && !DateCell.isDate(cell);
    }

    /** Whether a cell is the id of an account. */
    public static boolean isId(String cell) {
        return PersonReference.parse(PersonReference.Kind.USER_ID, cell).isPresent();
    }

    /** Whether a cell names a person by its form alone. */
    public static boolean isPerson(String cell) {
        return isTypedHandle(cell) || isId(cell) || address(cell).isPresent();
    }

    /** Whether a cell was probably meant as an email address, even a mistyped one. */
    public static boolean resemblesAddress(String cell) {
        return NEARLY_ADDRESS.matcher(cell).find();
    }

    /** Strips a leading bullet or list number and a trailing separator. */
    public static String stripListMarks(String cell) {
        // Google Contacts joins several addresses with " ::: ". Take the first.
        int more = cell.indexOf(" ::: ");
        String first = more < 0 ? Cells.withoutSeparator(cell) : cell.substring(0, more);
        return FORMULA_ESCAPE.matcher(BULLET.matcher(first).replaceFirst("")).replaceFirst("");
    }

    private static String name(Matcher form) {
        String name = Objects.requireNonNullElse(form.group("name"), "");
        return name.contains("@") ? "" : QUOTES.matcher(name).replaceAll("").replace("\\", "");
    }

    private static Optional<PersonCell> as(PersonReference.Kind kind, String text, String name) {
        return PersonReference.parse(kind, text).map(person -> new PersonCell(person, text, name));
    }
}
