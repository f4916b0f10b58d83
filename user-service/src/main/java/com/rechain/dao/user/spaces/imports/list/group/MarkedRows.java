package com.rechain.dao.user.spaces.imports.list.group;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.file.CellStyle;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds rows of an uploaded list that are struck out or coloured, or have an odd weight. */
public final class MarkedRows {
    private static final Pattern SIGN = Pattern.compile("[%‰\\p{Sc}]|\\b[A-Z]{3}\\b");

    private MarkedRows() {}

    /** Groups the marked rows by kind of mark. Some of the groups may be empty. */
    public static List<RowGroup> of(List<Row> rows, List<Column> columns, ColumnMeanings meanings) {
        int weight = meanings.index(Meaning.WEIGHT);
        // Under the API's documented header, empty weight cells are normal.
        boolean expectsWeight =
                weight >= 0
                        && !columns.get(weight).header().equals("weight")
                        && (!columns.get(weight).cells().isEmpty()
                                || columns.get(weight).name().match() != ColumnName.Match.API);
        List<Row> struck = rows.stream().filter(row -> isStruck(row, meanings)).toList();
        List<Row> unweighted =
                rows.stream().filter(row -> expectsWeight && row.cell(weight).isEmpty()).toList();
        return List.of(
                new RowGroup("struck", "", struck, false),
                new RowGroup("coloured", "", coloured(rows, columns.size()), true),
                new RowGroup("unit", "", inOtherUnit(rows, weight), true),
                new RowGroup("unweighted", "", unweighted, true));
    }

    /** Splits off the rows marked as in a legend such as "Red = resigned", to be skipped. */
    public static Stream<RowGroup> splitByLegend(RowGroup group, List<Row> legends) {
        for (Row key : legends) {
            boolean hasStar = group.label().contains("*") && key.cell(0).contains("*");
            boolean isColoured = group.kind().equals("coloured");
            Predicate<Row> isAlike = row -> !Collections.disjoint(colours(row), colours(key));
            Predicate<Row> fits = row -> hasStar || (isColoured && isAlike.test(row));
            List<Row> marked = group.rows().stream().filter(fits).toList();
            if (!marked.isEmpty()) {
                String label = Cells.shorten(key.filled().collect(Collectors.joining(" ")));
                List<Row> others = group.rows().stream().filter(fits.negate()).toList();
                return Stream.concat(
                        Stream.of(new RowGroup(group.id(), label, marked, false)),
                        splitByLegend(new RowGroup(group.id() + "-x", "", others, true), legends));
            }
        }
        return Stream.of(group);
    }

    private static List<String> colours(Row row) {
        return row.styles().stream().map(CellStyle::colours).filter(one -> !one.isEmpty()).toList();
    }

    /** Whether a cell may be a legend for the mark of people without a vote. */
    public static boolean isLegend(String cell) {
        return ListKeywords.GONE.isIn(cell)
                || (cell.contains("=") && ListKeywords.FORMER.isIn(cell));
    }

    /** An old telephone number that is struck out says nothing about the person. */
    private static boolean isStruck(Row row, ColumnMeanings meanings) {
        return IntStream.range(0, row.width())
                .filter(column -> row.style(column).isStruck())
                .anyMatch(column ->
                        meanings.of(column).decidesVote() || !Cells.hasDigit(row.cell(column)));
    }

    /** Finds weights with a minority unit, such as 0.25 among values like 25%. */
    private static List<Row> inOtherUnit(List<Row> rows, int weight) {
        Map<String, List<Row>> signs = new LinkedHashMap<>();
        rows.stream()
                .filter(row -> NumberCell.isNumber(row.cell(weight)))
                .forEach(row -> add(signs, sign(row, weight), row));
        Collection<List<Row>> bySign = signs.values();
        bySign.stream().max(Comparator.comparing(List::size)).ifPresent(bySign::remove);
        return bySign.stream().flatMap(List::stream).toList();
    }

    private static String sign(Row row, int column) {
        Matcher sign = SIGN.matcher(row.cell(column).replace("EUR", "€"));
        return sign.find() ? sign.group() : row.style(column).isPercentage() ? "%" : "";
    }

    private static List<Row> coloured(List<Row> rows, int width) {
        for (int i = 0; i < width; i++) {
            Map<String, List<Row>> byColour = new TreeMap<>();
            for (Row row : rows) {
                // Skip email cells: some are blue only because they are links.
                if (!row.cell(i).isEmpty() && !row.cell(i).contains("@")) {
                    add(byColour, row.style(i).colours(), row);
                }
            }
            if (byColour.size() > 1 && !areStripes(byColour.values())) {
                List<Row> most =
                        Collections.max(byColour.values(), Comparator.comparing(List::size));
                byColour.values().remove(byColour.getOrDefault("", most));
                return byColour.values().stream().flatMap(List::stream).toList();
            }
        }
        return List.of();
    }

    private static boolean areStripes(Collection<List<Row>> colours) {
        Predicate<List<Row>> alternate =
                rows -> rows.stream().map(row -> row.number() % 2).distinct().count() == 1;
        return colours.size() == 2
                && colours.stream().allMatch(alternate.and(rows -> rows.size() > 1));
    }

    private static void add(Map<String, List<Row>> groups, String key, Row row) {
        groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
    }
}
