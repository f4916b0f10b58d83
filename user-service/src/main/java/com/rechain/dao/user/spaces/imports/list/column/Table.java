package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.DateCell;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a list, divided at its header.
 *
 * @param above the rows before the header, such as a title
 * @param header null if no row names the columns
 */
public record Table(List<Row> above, @Nullable Row header, List<Row> body) {
    /** The header is searched for in this many rows at the top. */
    private static final int MAX_HEADER_ROW = 50;

    private static final int SAMPLE_ROWS = 200;

    /** Finds the header: the row at the top that names columns best. */
    public static Table of(List<Row> rows) {
        int best = -1;
        int bestScore = 0;
        int addresses = 0;
        // Stop at the second row with an email address; the first may be a letterhead.
        for (int i = 0; i < Math.min(MAX_HEADER_ROW, rows.size()) && addresses < 2; i++) {
            Row row = rows.get(i);
            if (row.hasAddress()) {
                addresses++;
            } else if (score(row) > bestScore) {
                best = i;
                bestScore = score(row);
            }
        }
        return best < 0
                ? new Table(List.of(), null, rows)
                : new Table(
                        rows.subList(0, best), rows.get(best), rows.subList(best + 1, rows.size()));
    }

    private static int score(Row row) {
        List<ColumnName> names = row.filled().map(ColumnName::of).toList();
        boolean isOfPerson = row.has(NumberCell::isNumber) && !row.hasPersonHeader();
        // A title such as "Email list" may contain a header word too.
        boolean isTitle = names.size() < 2 && names.stream().noneMatch(ColumnName::isExact);
        return isTitle || isOfPerson
                ? 0
                : names.stream().mapToInt(name -> name.match().ordinal()).sum();
    }

    /** The header of a column as it is written; empty if it has none. */
    public String header(int column) {
        return header == null ? "" : header.cell(column);
    }

    public int width() {
        return Stream.concat(Stream.ofNullable(header), body.stream())
                .mapToInt(Row::width)
                .max()
                .orElse(0);
    }

    /** The first rows that show what the columns hold: no titles, and no hidden rows. */
    public List<Row> sample() {
        List<Row> first = body.stream().filter(row -> !row.hidden()).limit(SAMPLE_ROWS).toList();
        List<Row> people = first.stream().filter(row -> row.has(PersonCell::isPerson)).toList();
        return people.isEmpty() ? first : people;
    }

    /**
     * For each column, its header with the cells above and below that belong to it, as in "Shares
     * 2026". In a table without a known header, the row above the first address counts.
     */
    List<String> captions() {
        List<Row> lines = new ArrayList<>();
        if (header == null) {
            body.stream()
                    .limit(MAX_HEADER_ROW)
                    .takeWhile(row -> !row.has(PersonCell::isPerson))
                    .filter(row -> row.filledCount() > 1 && !row.hasAmount())
                    .reduce((_, last) -> last)
                    .ifPresent(lines::add);
        } else {
            if (!above.isEmpty()
                    && above.getLast().width() > 1
                    && above.getLast().number() + 1 == header.number()) {
                lines.add(above.getLast());
            }
            lines.add(header);
            secondHeader().ifPresent(lines::add);
        }
        return IntStream.range(0, width()).mapToObj(column -> caption(lines, column)).toList();
    }

    private static String caption(List<Row> lines, int column) {
        List<String> parts = new ArrayList<>();
        for (Row line : lines.reversed()) {
            // A merged "Shares" above "2025" and "2026" is stored only in its first column.
            boolean continues =
                    !parts.isEmpty()
                            && (DateCell.isDate(parts.getFirst())
                                    || ListKeywords.anyIn(
                                            parts.getFirst(), ListKeywords.OLD, ListKeywords.NEW));
            int from = column;
            while (continues && from > 0 && line.cell(from).isEmpty()) {
                from--;
            }
            parts.addFirst(Cells.shorten(line.cell(from)));
        }
        return String.join(" ", parts).strip();
    }

    /** The row below the header, if it only adds years, units or further names of columns. */
    public Optional<Row> secondHeader() {
        return body.stream()
                .limit(header == null ? 0 : 1)
                .filter(row -> !row.hasAddress() && row.width() > 1 && !row.hasAmount())
                .filter(row -> IntStream.range(0, row.width()).allMatch(i -> namesNoOne(row, i)))
                .findFirst();
    }

    private boolean namesNoOne(Row row, int column) {
        Meaning meaning = ColumnName.of(header(column)).meaning();
        return row.cell(column).isEmpty()
                || (!meaning.isPerson()
                        && (ColumnName.of(row.cell(column)).isExact()
                                || (column > 0 && !meaning.isName())));
    }
}
