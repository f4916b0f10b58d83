package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the weights from another sheet of a workbook to a table of people, as extra columns. Two
 * rows match if they are the only ones that agree in all shared columns.
 *
 * @param unmatched the rows of the other sheet that match no person
 */
public record WeightWorksheetJoin(Table table, List<Row> unmatched) {
    private static final int MAX_COLUMNS = 5;

    public static WeightWorksheetJoin of(Table people, ListFile.@Nullable Register register) {
        Row header = people.header();
        if (register == null || header == null) {
            return new WeightWorksheetJoin(people, List.of());
        }
        Row otherHeader =
                register.rows().stream().filter(Row::hasWeightHeader).findFirst().orElseThrow();
        List<Integer> weights =
                otherHeader.columns(ListKeywords::namesWeights).stream()
                        .limit(MAX_COLUMNS)
                        .toList();
        List<Row> otherRows =
                register.rows().stream()
                        .filter(row -> row.index() > otherHeader.index() && !row.hidden())
                        .filter(row -> row.filledCount() > 1 && row.select(weights).width() > 0)
                        .toList();
        Map<Integer, Row> matches = match(header, people.body(), otherHeader, otherRows);
        int width = people.width();
        if ((long) width * people.body().size() > RowCollector.MAX_CELLS) {
            throw RowCollector.tooLarge();
        }
        UnaryOperator<Row> widen =
                row -> {
                    Row match = matches.get(row.index());
                    Row wide = row;
                    for (int i = 0; i < weights.size(); i++) {
                        if (row.cells().equals(header.cells())) {
                            String title = otherHeader.cell(weights.get(i));
                            wide = wide.with(width + i, title + " (" + register.name() + ")");
                        } else if (match != null) {
                            wide = wide.with(width + i, match, weights.get(i));
                        } else if (row.hasAddress()) {
                            wide = wide.with(width + i, "#N/A");
                        }
                    }
                    return wide;
                };
        Set<Row> used = new HashSet<>(matches.values());
        List<Row> body = people.body().stream().map(widen).toList();
        Stream<Row> unused = otherRows.stream().filter(row -> !used.contains(row));
        return new WeightWorksheetJoin(
                new Table(people.above(), widen.apply(header), body),
                unused.filter(row -> !row.has(ListKeywords.TOTAL::is)).toList());
    }

    /** Maps the index of each person's row to the matching row of the other sheet. */
    private static Map<Integer, Row> match(
            Row header, List<Row> people, Row otherHeader, List<Row> otherRows) {
        List<String> plain = otherHeader.cells().stream().map(Cells::normalize).toList();
        List<Integer> here = new ArrayList<>();
        List<Integer> there = new ArrayList<>();
        for (int i = 0; i < header.width() && here.size() < MAX_COLUMNS; i++) {
            int same =
                    header.cell(i).isEmpty() ? -1 : plain.indexOf(Cells.normalize(header.cell(i)));
            if (same >= 0 && !(countsRows(people, i) && countsRows(otherRows, same))) {
                here.add(i);
                there.add(same);
            }
        }
        Map<String, List<Row>> byKey = byKey(otherRows, there);
        Map<Integer, Row> matches = new HashMap<>();
        for (var rows : byKey(people, here).entrySet()) {
            List<Row> found = byKey.getOrDefault(rows.getKey(), List.of());
            if (!rows.getKey().isBlank() && rows.getValue().size() == 1 && found.size() == 1) {
                matches.put(rows.getValue().getFirst().index(), found.getFirst());
            }
        }
        return matches;
    }

    /** Whether a column is a running row number. Those differ by sheet, so they are no join key. */
    private static boolean countsRows(List<Row> rows, int column) {
        return IntStream.range(0, Math.min(3, rows.size()))
                .allMatch(i ->
                        Cells.normalize(rows.get(i).cell(column)).equals(Integer.toString(i + 1)));
    }

    private static Map<String, List<Row>> byKey(List<Row> rows, List<Integer> columns) {
        return rows.stream()
                .collect(
                        Collectors.groupingBy(row ->
                                columns.stream()
                                        .map(i -> String.join(" ", Cells.words(row.cell(i))))
                                        .collect(Collectors.joining("\t"))));
    }
}
