package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts uploaded member tables that are laid out for human readers into plain rows. */
public final class TableNormalizer {
    private static final Pattern DITTO =
            Pattern.compile("(?i)-? ?([\"〃„“”»]|'') ?-?|ditt?o\\.?|dto\\.?|[ií]dem|s\\. ?o\\.");

    private TableNormalizer() {}

    /** Replaces ditto marks with the cells above, in rows that get their email address that way. */
    public static List<Row> withoutDittos(List<Row> rows) {
        List<Row> plain = new ArrayList<>();
        for (Row row : rows) {
            Row filled = row;
            for (int column = 0; column < row.cells().size() && !plain.isEmpty(); column++) {
                if (DITTO.matcher(row.cell(column)).matches()) {
                    filled = filled.with(column, plain.getLast().cell(column));
                }
            }
            plain.add(
                    filled.equals(row) || row.hasAddress() || !filled.hasAddress() ? row : filled);
        }
        return plain;
    }

    /** Adds an empty email column to a table of names, and a header if it has none. */
    public static Table withColumnOfAddresses(
            Table table, boolean guesses, boolean hasChosenNames) {
        Row none = new Row(-1, 0, List.of(), new BitSet(), false, List.of());
        Row header = Objects.requireNonNullElse(table.header(), none);
        int handles = 0;
        for (Row row : table.body()) {
            if (row.has(cell -> cell.contains("@") || PersonCell.isId(cell))) {
                return table;
            }
            String text =
                    row.filled().filter(cell -> !NumberCell.isNumber(cell)).findFirst().orElse("");
            boolean isHandle = PersonCell.isTypedHandle(text) || PersonCell.resemblesAddress(text);
            handles += text.isEmpty() || isHandle ? 1 : -1;
        }
        boolean hasNames = hasChosenNames || (guesses && handles < 0);
        for (ColumnName name : header.filled().map(ColumnName::of).toList()) {
            if (name.meaning() == Meaning.HANDLE
                    || (name.meaning().isPerson() && name.match() == ColumnName.Match.API)) {
                return table;
            }
            hasNames |= name.meaning().isName();
        }
        return hasNames
                ? new Table(table.above(), header.with(table.width(), "email"), table.body())
                : table;
    }

    /**
     * Copies a property owner's row, which has no weight, into the rows of their flats below it.
     */
    public static Table withOwnersOfLots(Table table) {
        Row header = table.header();
        List<Integer> weights =
                header == null ? List.of() : header.columns(ListKeywords::namesWeights);
        if (weights.isEmpty()
                || (long) table.width() * table.body().size() > RowCollector.MAX_CELLS) {
            return table;
        }
        List<Row> rows = new ArrayList<>();
        Row owner = null;
        for (Row row : table.body()) {
            boolean hasWeight = weights.stream().anyMatch(i -> !row.cell(i).isEmpty());
            if (owner != null
                    && hasWeight
                    && row.number() == rows.getLast().number() + 1
                    && isLot(row, owner)) {
                if (rows.getLast().equals(owner)) {
                    rows.removeLast();
                }
                rows.add(row.filledFrom(owner));
            } else {
                boolean isOwner = !hasWeight && !row.hidden() && row.filledCount() > 1;
                owner = isOwner && row.hasAddress() ? row : null;
                rows.add(row);
            }
        }
        return new Table(table.above(), table.header(), rows);
    }

    private static boolean isLot(Row row, Row owner) {
        return !row.filled().allMatch(NumberCell::isNumber)
                && !row.has(ListKeywords.TOTAL::isIn)
                && IntStream.range(0, owner.width())
                        .allMatch(i -> owner.cell(i).isEmpty() || row.cell(i).isEmpty());
    }

    /** Stacks side-by-side tables that have the same headers into one table. */
    public static Table stacked(Table table) {
        Row header = table.header();
        List<Integer> starts = header == null ? List.of() : starts(header);
        if (header == null || starts.size() < 2) {
            return table;
        }
        RowCollector rows = new RowCollector();
        for (int i = 0; i < starts.size(); i++) {
            int end = i + 1 < starts.size() ? starts.get(i + 1) : table.width();
            List<Integer> columns = IntStream.range(starts.get(i), end).boxed().toList();
            Optional<String> heading =
                    table.above().reversed().stream()
                            .flatMap(row -> row.select(columns).filled())
                            .findFirst();
            Stream<Row> own = Stream.concat(Stream.of(header), table.body().stream());
            rows.addTable(
                    heading.orElse(i == 0 ? "" : "→"),
                    own.map(row -> row.select(columns)).toList());
        }
        return Table.of(rows.rows());
    }

    /** The first column of each side-by-side table; empty unless each has an email header. */
    private static List<Integer> starts(Row header) {
        String first = header.filled().findFirst().orElse("");
        List<Integer> starts = header.columns(first::equalsIgnoreCase);
        int addresses =
                header.columns(cell -> ColumnName.of(cell).meaning() == Meaning.EMAIL).size();
        return starts.size() > 1 && addresses == starts.size() && starts.get(1) - starts.get(0) > 1
                ? starts
                : List.of();
    }
}
