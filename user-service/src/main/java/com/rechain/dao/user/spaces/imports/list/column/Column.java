package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A column of an uploaded member list, with sample cells for guessing what it holds.
 *
 * @param index from 0
 * @param caption its header with the cells above and below that belong to it
 * @param name the meaning that its header suggests
 * @param cells the non-empty cells of the sample rows
 * @param isOverflow whether it only holds the rest of numbers split at a comma, as in 1,250
 * @param isLookedUp whether it was joined from another sheet
 */
public record Column(
        int index,
        String header,
        String caption,
        boolean isHidden,
        ColumnName name,
        List<String> cells,
        boolean isOverflow,
        boolean isLookedUp) {
    private static final Pattern NO_AMOUNT = Pattern.compile("\\+.*|0\\d.*");
    private static final Pattern SHORT_NUMBER = Pattern.compile("[0-9]{1,9}");

    /**
     * The columns of {@code table}. Columns beyond {@code ownWidth} come from another sheet and are
     * used only if the uploader chooses them.
     */
    public static List<Column> of(Table table, ListFile file, int ownWidth) {
        List<String> captions = table.captions();
        List<Row> sample = table.sample();
        return IntStream.range(0, table.width())
                .mapToObj(index ->
                        new Column(
                                index,
                                table.header(index),
                                captions.get(index),
                                index < ownWidth && file.hiddenColumns().get(index),
                                ColumnName.of(index < ownWidth ? table.header(index) : ""),
                                sample.stream()
                                        .map(row -> row.cell(index))
                                        .filter(cell -> !cell.isEmpty())
                                        .toList(),
                                file.separator() == ',' && isOverflow(table, sample, index),
                                index >= ownWidth))
                .toList();
    }

    static boolean haveOnlyApiHeaders(List<Column> columns) {
        return columns.stream().allMatch(column -> column.name.match() == ColumnName.Match.API);
    }

    private static boolean isOverflow(Table table, List<Row> sample, int index) {
        List<Row> longer = sample.stream().filter(row -> row.cells().size() > index).toList();
        boolean followsWeight =
                table.header(index).isEmpty()
                        && ColumnName.of(table.header(index - 1)).match() == ColumnName.Match.API;
        Predicate<Row> hasThousands = row -> row.cell(index).matches("[0-9]{3}(\\.[0-9]+)?");
        return !longer.isEmpty()
                && (longer.size() < sample.size() || followsWeight)
                && longer.stream()
                        .allMatch(
                                hasThousands.and(row -> NumberCell.isNumber(row.cell(index - 1))));
    }

    /** The first cell, shortened; empty if there is none. */
    public String example() {
        return cells.isEmpty() ? "" : Cells.shorten(cells.getFirst());
    }

    boolean any(Predicate<String> test) {
        return cells.stream().anyMatch(test);
    }

    /** Whether at least half of the cells pass the test. */
    boolean mostly(Predicate<String> test) {
        return !cells.isEmpty() && 2 * cells.stream().filter(test).count() >= cells.size();
    }

    boolean hasAddresses() {
        return mostly(cell -> PersonCell.address(cell).isPresent());
    }

    /** Whether it has numbers that could be weights, unlike telephone numbers and postcodes. */
    boolean hasAmounts(String unit) {
        return mostly(cell -> NumberCell.of(cell, unit).value(DecimalMark.POINT).isPresent())
                && !isOverflow
                && !ColumnName.isLabel(header)
                && !any(NO_AMOUNT.asMatchPredicate());
    }

    /** Under a bare "No.", numbers of one or two digits may just count rows or flats. */
    boolean hasMemberNumbers() {
        boolean isNumber =
                ListKeywords.NUMBERING.isIn(header) || header.matches("(?i).*([#°].*|number)");
        return (isNumber && ListKeywords.MEMBER.isIn(header) && !ListKeywords.isPersonal(header))
                || (isBareNumber() && !any(cell -> cell.length() < 3));
    }

    boolean isBareNumber() {
        return header.matches("(?iu)(n[ro°º]?|id|nummer|number)\\.?");
    }

    boolean isShort() {
        return !mostly(cell -> cell.length() > 7);
    }

    boolean isPostal(ListKeywords part) {
        return part.isIn(header)
                && name.meaning() == Meaning.IGNORED
                && !ListKeywords.anyIn(header, ListKeywords.PERSONAL, ListKeywords.OLD)
                && !any(cell -> cell.contains("@"));
    }

    /** Whether it counts up by one, as member numbers do. */
    boolean countsUp() {
        return cells.size() > 1
                && cells.stream().allMatch(SHORT_NUMBER.asMatchPredicate())
                && IntStream.range(1, cells.size())
                        .allMatch(i ->
                                Integer.parseInt(cells.get(i))
                                        == Integer.parseInt(cells.get(i - 1)) + 1);
    }
}
