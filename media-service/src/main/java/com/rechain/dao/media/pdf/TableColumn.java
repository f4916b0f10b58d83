package com.rechain.dao.media.pdf;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A table column.
 *
 * @param width relative to the other columns
 * @param hasAmounts whether all cells below the header are numbers
 */
record TableColumn(int width, boolean hasAmounts) {
    /** A number, which may have a sign, a currency or a unit. */
    private static final Pattern AMOUNT =
            Pattern.compile("[\\p{Cf}\\p{Sc}\\h+−–-]*+(\\p{Nd}[^\\p{L}]*+\\S*)?");

    /** The columns of a table of names and values. */
    static List<TableColumn> ofFacts(List<List<String>> rows) {
        return indexes(rows).mapToObj(i -> new TableColumn(i == 0 ? 3 : 7, false)).toList();
    }

    /** The columns of a table whose first row is its header. */
    static List<TableColumn> ofTable(List<List<String>> rows) {
        return indexes(rows).mapToObj(i -> measure(rows, i)).toList();
    }

    /** The text of a cell; empty beyond the end of a short row. */
    static String cell(List<String> row, int index) {
        return index < row.size() ? row.get(index) : "";
    }

    private static IntStream indexes(List<List<String>> rows) {
        return IntStream.range(0, rows.stream().mapToInt(List::size).max().orElse(0));
    }

    private static TableColumn measure(List<List<String>> rows, int index) {
        List<String> cells = rows.stream().map(row -> cell(row, index)).toList();
        int longest = cells.stream().mapToInt(String::length).max().orElse(0);
        return new TableColumn(
                Math.min(longest, 30) + 6,
                index > 0 && cells.stream().skip(1).allMatch(AMOUNT.asMatchPredicate()));
    }
}
