package com.rechain.dao.user.spaces.imports.list.file.text;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads email addresses as mail programs list them: {@code "Ruiz, Ana" <ana@example.org>;
 * ben@example.org}. Commas, semicolons, spaces and line breaks can all separate them.
 */
final class PastedAddresses {
    private static final Pattern PIECE =
            Pattern.compile("((?:\"[^\"]*+\"|[^,;،؛\\t])++)([,;،؛\\t]?)");
    private static final Pattern FIELD =
            Pattern.compile("(?iu)^(?:to|b?cc|an|para|cco|à|cci|إلى) ?:\\s");
    private static final Pattern FAMILY_NAME =
            Pattern.compile("'?(?=.*\\p{Lu})[\\p{L}\\p{M} '’-]{1,60}");
    private static final Pattern GIVEN_NAME =
            Pattern.compile("\\p{L}[^<@]*<|\\p{Lu}[^<@]*\\s[^\\s@]+@");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    /** The text between two separators. {@code end} is the one after it; empty at a line's end. */
    private record Piece(int line, String text, String end) {
        boolean isRecipient() {
            return isAddressOrHandle(text) || (text.contains("<") && text.contains("@"));
        }
    }

    private PastedAddresses() {}

    /**
     * A row for each person; empty if the text is a table, or has one plain address in each line.
     */
    static Optional<List<Row>> read(String text) {
        List<Piece> pieces = new ArrayList<>();
        int number = 0;
        int addresses = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            Matcher piece = PIECE.matcher(FIELD.matcher(lines.next()).replaceFirst(""));
            number++;
            while (piece.find()) {
                String found = Cells.trim(piece.group(1));
                addresses += found.contains("@") ? 1 : 0;
                if ((addresses < 2 && isTableCell(found))
                        || pieces.size() > RowCollector.MAX_ROWS) {
                    return Optional.empty();
                }
                add(new Piece(number, found, piece.group(2)), pieces);
            }
        }
        boolean hasCells = pieces.stream().anyMatch(piece -> isTableCell(piece.text()));
        if (!hasRecipients(pieces) && (hasCells || !isList(pieces))) {
            return Optional.empty();
        }
        RowCollector rows = new RowCollector();
        pieces.forEach(piece -> rows.add(piece.line(), List.of(piece.text())));
        return Optional.of(rows.rows());
    }

    private static boolean isTableCell(String piece) {
        String cell = piece.replace("\"", "");
        return NumberCell.isNumber(cell) || ColumnName.of(cell).isExact();
    }

    private static void add(Piece piece, List<Piece> pieces) {
        if (piece.text().isEmpty()) {
            return;
        }
        List<String> words = BLANKS.splitAsStream(piece.text()).toList();
        if (!isAddress(piece.text())
                && words.stream().allMatch(PastedAddresses::isAddressOrHandle)) {
            words.forEach(word -> pieces.add(new Piece(piece.line(), word, " ")));
        } else if (!pieces.isEmpty() && continues(pieces.getLast(), piece)) {
            Piece start = pieces.removeLast();
            String text = start.text() + start.end() + " " + piece.text();
            pieces.add(new Piece(start.line(), text, piece.end()));
        } else {
            pieces.add(piece);
        }
    }

    /** Whether two pieces are one recipient: unquoted {@code Ruiz, Ana <…>} or a wrapped line. */
    private static boolean continues(Piece start, Piece next) {
        if (start.end().isEmpty()) {
            return next.text().startsWith("<") && !PersonCell.resemblesAddress(start.text());
        }
        return start.end().equals(",")
                && FAMILY_NAME.matcher(start.text()).matches()
                && GIVEN_NAME.matcher(next.text()).lookingAt();
    }

    /** Whether several addresses share a line in a way that rules out a table. */
    private static boolean hasRecipients(List<Piece> pieces) {
        List<Piece> people = pieces.stream().filter(Piece::isRecipient).toList();
        BitSet lines = new BitSet();
        people.forEach(person -> lines.set(person.line()));
        if (lines.cardinality() == people.size()) {
            return false;
        }
        Piece top = pieces.getFirst();
        boolean isHeader = !lines.get(top.line()) && pieces.get(1).line() == top.line();
        Predicate<Piece> isCell = piece -> isTableCell(piece.text());
        Predicate<Piece> isBetween = piece -> piece.line() < people.getLast().line();
        boolean withNames = people.getFirst().text().contains("<");
        return (withNames || !isHeader)
                && pieces.stream()
                        .filter(piece -> lines.get(piece.line()) && !piece.isRecipient())
                        .noneMatch(withNames ? isCell.and(isBetween) : isCell.or(isBetween));
    }

    private static boolean isList(List<Piece> pieces) {
        List<Piece> people =
                pieces.stream().filter(piece -> isAddressOrHandle(piece.text())).toList();
        if (people.isEmpty()) {
            Predicate<String> isName = PersonCell::isName;
            return pieces.size() > 1
                    && pieces.getFirst().line() == pieces.getLast().line()
                    && pieces.stream()
                            .map(Piece::text)
                            .allMatch(isName.or(PersonCell::isTypedHandle));
        }
        boolean severalInLine = people.stream().map(Piece::line).distinct().count() < people.size();
        boolean withNames =
                people.stream().anyMatch(piece -> piece.text().matches("(?s).*(<|, ).*"));
        long names = pieces.stream().filter(piece -> PersonCell.isName(piece.text())).count();
        long others = pieces.size() - people.size() - (withNames && severalInLine ? names : 0);
        // A table has a name or another cell beside each address.
        return (severalInLine || withNames) && 3 * others <= people.size() + 1;
    }

    private static boolean isAddressOrHandle(String text) {
        return isAddress(text) || (text.startsWith("@") && PersonCell.isTypedHandle(text));
    }

    private static boolean isAddress(String text) {
        return PersonCell.address(text).isPresent();
    }
}
