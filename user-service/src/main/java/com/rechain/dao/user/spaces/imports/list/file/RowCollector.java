package com.rechain.dao.user.spaces.imports.list.file;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Collects the rows of one table, and refuses a table that is too large. */
public final class RowCollector {
    public static final int MAX_ROWS = 60_000;
    public static final int MAX_COLUMNS = 1_000;
    public static final int MAX_CELLS = 2_000_000;

    private static final BitSet NO_NUMBERS = new BitSet();

    private final List<Row> rows = new ArrayList<>();
    private final int wanted;
    private int cells;

    public RowCollector() {
        this(Integer.MAX_VALUE);
    }

    /** Collects the first {@code wanted} rows. */
    public RowCollector(int wanted) {
        this.wanted = wanted;
    }

    public boolean isFull() {
        return rows.size() >= wanted;
    }

    public void add(int number, List<String> texts) {
        add(number, texts, NO_NUMBERS, false, List.of());
    }

    /** Adds a row, unless all its cells are empty. */
    public void add(
            int number,
            List<String> texts,
            BitSet numbers,
            boolean hidden,
            List<CellStyle> styles) {
        if (isFull() || texts.stream().allMatch(text -> Cells.trim(text).isEmpty())) {
            return;
        }
        cells += texts.size();
        if (rows.size() >= MAX_ROWS || texts.size() > MAX_COLUMNS || cells > MAX_CELLS) {
            throw tooLarge();
        }
        List<String> trimmed = texts.stream().map(Cells::trim).toList();
        rows.add(new Row(rows.size(), number, trimmed, numbers, hidden, styles));
    }

    /** Adds a table below the rows so far, under a heading. Its rows keep their numbers. */
    public void addTable(String heading, List<Row> table) {
        if (!heading.isEmpty() && !table.isEmpty()) {
            add(table.getFirst().number() - 1, List.of(heading + ":"));
        }
        table.forEach(row ->
                add(row.number(), row.cells(), row.numericColumns(), row.hidden(), row.styles()));
    }

    public List<Row> rows() {
        return rows;
    }

    public static ProblemException tooLarge() {
        return ListFileErrors.tooLarge(
                "A file can have at most %d rows, %d columns and %d cells"
                        .formatted(MAX_ROWS, MAX_COLUMNS, MAX_CELLS));
    }
}
