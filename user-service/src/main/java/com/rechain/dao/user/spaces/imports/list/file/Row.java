package com.rechain.dao.user.spaces.imports.list.file;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.DateCell;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A row of an uploaded list, with at least one cell that is not empty.
 *
 * @param index its position among the rows of the file, from 0. One line can have several rows
 * @param number its line in a text, its row in a sheet, or its position among contacts; from 1
 * @param cells the trimmed texts of its cells
 * @param numericColumns the columns that a workbook stores as numbers. Their text has a decimal
 *     point
 * @param hidden whether the sheet hides it, also by a filter
 * @param styles the styles of its cells; empty for text files
 */
public record Row(
        int index,
        int number,
        List<String> cells,
        BitSet numericColumns,
        boolean hidden,
        List<CellStyle> styles) {
    public Row {
        cells = List.copyOf(cells);
    }

    /** The cell in a column, counted from 0; empty where the row has no such column. */
    public String cell(int column) {
        return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    /** The cells that are not empty. */
    public Stream<String> filled() {
        return cells.stream().filter(cell -> !cell.isEmpty());
    }

    public long filledCount() {
        return filled().count();
    }

    /** Whether a cell that is not empty passes the test. */
    public boolean has(Predicate<String> test) {
        return filled().anyMatch(test);
    }

    /** The columns whose cells pass the test. */
    public List<Integer> columns(Predicate<String> test) {
        return IntStream.range(0, width()).filter(i -> test.test(cell(i))).boxed().toList();
    }

    /** The first six non-empty cells, shortened, for messages. */
    public String summary() {
        return filled().limit(6).map(Cells::shorten).collect(Collectors.joining(" | "));
    }

    /** The number of columns up to the last cell that is not empty. */
    public int width() {
        int width = cells.size();
        while (cell(width - 1).isEmpty() && width > 0) {
            width--;
        }
        return width;
    }

    /** Whether a cell has an e-mail address. */
    public boolean hasAddress() {
        return filled().anyMatch(cell -> PersonCell.address(cell).isPresent());
    }

    /** Whether a cell is the header of a column of people. */
    public boolean hasPersonHeader() {
        return filled().map(ColumnName::of)
                .anyMatch(name -> name.isExact() && name.meaning().isPerson());
    }

    /** Whether it is a row of headers, of which one names votes or shares. */
    public boolean hasWeightHeader() {
        return filledCount() > 1
                && !hasAddress()
                && has(ListKeywords::namesWeights)
                && !hasAmount();
    }

    /** Whether a cell has a number that is not a year. */
    public boolean hasAmount() {
        return has(cell -> NumberCell.isNumber(cell) && !DateCell.isDate(cell));
    }

    public CellStyle style(int column) {
        return column >= 0 && column < styles.size() ? styles.get(column) : CellStyle.PLAIN;
    }

    /** This row with another text in one cell. */
    public Row with(int column, String text) {
        List<CellStyle> own = List.of(style(column));
        return with(column, new Row(index, number, List.of(text), new BitSet(), hidden, own), 0);
    }

    /** This row with a cell of another row, and that cell's style. */
    public Row with(int column, Row other, int otherColumn) {
        int size = Math.max(cells.size(), column + 1);
        return composed(size, i -> i == column ? other : this, i -> i == column ? otherColumn : i);
    }

    /** This row with the cells of {@code other} where its own are empty. */
    public Row filledFrom(Row other) {
        int size = Math.max(cells.size(), other.cells.size());
        return composed(size, i -> cell(i).isEmpty() ? other : this, i -> i);
    }

    /** This row with the cells of these columns, in their order. -1 gives an empty cell. */
    public Row select(List<Integer> columns) {
        return composed(columns.size(), _ -> this, columns::get);
    }

    private Row composed(int size, IntFunction<Row> rowOf, IntUnaryOperator columnOf) {
        List<String> texts = new ArrayList<>();
        List<CellStyle> cellStyles = new ArrayList<>();
        BitSet numberColumns = new BitSet();
        for (int i = 0; i < size; i++) {
            Row source = rowOf.apply(i);
            int column = columnOf.applyAsInt(i);
            texts.add(source.cell(column));
            cellStyles.add(source.style(column));
            numberColumns.set(i, column >= 0 && source.numericColumns.get(column));
        }
        return new Row(index, number, texts, numberColumns, hidden, cellStyles);
    }
}
