package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.file.CellStyle;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Collects the cells of a sheet, row by row. Columns count from 0, and rows from 1. */
final class WorksheetBuilder {
    private record Merge(int column, int top, int bottom) {}

    private final RowCollector rows;
    private final BitSet hiddenColumns = new BitSet();
    private final List<Merge> merges = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private final List<CellStyle> styles = new ArrayList<>();
    private final CellNotes notes = new CellNotes();
    private BitSet numbers = new BitSet();

    WorksheetBuilder(int wantedRows) {
        rows = new RowCollector(wantedRows);
    }

    CellNotes notes() {
        return notes;
    }

    boolean isFull() {
        return rows.isFull();
    }

    void setCell(int column, String text, boolean isNumber, CellStyle style) {
        if (text.isEmpty()) {
            return;
        }
        if (column >= RowCollector.MAX_COLUMNS) {
            throw RowCollector.tooLarge();
        }
        while (texts.size() <= column) {
            texts.add("");
            styles.add(CellStyle.PLAIN);
        }
        texts.set(column, text);
        styles.set(column, style);
        numbers.set(column, isNumber);
    }

    void endRow(int number, int repeats, boolean isHidden) {
        for (int i = 0; i < repeats && !texts.isEmpty() && !isFull(); i++) {
            rows.add(number + i, texts, numbers, isHidden, List.copyOf(styles));
        }
        texts.clear();
        styles.clear();
        numbers = new BitSet();
    }

    /** Hides the columns from {@code from} to {@code to}, exclusive. */
    void hideColumns(int from, int to) {
        hiddenColumns.set(
                Math.clamp(from, 0, RowCollector.MAX_COLUMNS),
                Math.clamp(to, 0, RowCollector.MAX_COLUMNS));
    }

    void merge(int column, int top, int bottom) {
        if (merges.size() >= RowCollector.MAX_ROWS * 5) {
            throw RowCollector.tooLarge();
        }
        if (bottom > top) {
            merges.add(new Merge(column, top, bottom));
        }
    }

    /** Copies a person's merged text into every row it spans. Merged numbers are not copied. */
    Sheet build(String name, boolean isHidden) {
        NavigableMap<Integer, Row> byNumber = new TreeMap<>();
        rows.rows().forEach(row -> byNumber.put(row.number(), row));
        notes.addTo(byNumber);
        long copiedCells = 0;
        for (Merge merge : merges) {
            Row top = byNumber.get(merge.top());
            String text = top == null ? "" : top.cell(merge.column());
            if (top == null || text.isEmpty() || NumberCell.isNumber(text)) {
                continue;
            }
            Map<Integer, Row> covered = byNumber.subMap(merge.top(), false, merge.bottom(), true);
            copiedCells += top.width();
            for (Row row : covered.values()) {
                copiedCells += Math.max(row.width(), merge.column() + 1);
            }
            if (copiedCells > RowCollector.MAX_CELLS * 5L) {
                throw RowCollector.tooLarge();
            }
            if (top.hasAddress()) {
                covered.replaceAll((_, row) -> row.with(merge.column(), text));
            }
        }
        return new Sheet(name, isHidden, List.copyOf(byNumber.values()), hiddenColumns);
    }
}
