package com.rechain.dao.user.spaces.list;

import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.Hint;
import com.rechain.dao.user.spaces.list.cell.Meaning;
import com.rechain.dao.user.spaces.list.cell.NumberCell;
import com.rechain.dao.user.spaces.list.cell.PersonCell;
import com.rechain.dao.user.spaces.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.list.column.Table;
import com.rechain.dao.user.spaces.list.file.Row;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognises the rows that are not about a person: titles, totals and notes. They stop nothing. In
 * doubt a row is about a person, so that a missing address is reported as a mistake.
 */
final class NonPersonRowCheck {

    // As in "Printed on 1 May" and "Source: register".
    private static final Pattern REMARK =
            Pattern.compile("\\d\\S{0,20} | \\d|: | = |( \\S{1,40}){4}");
    private static final int MAX_TOTAL_WORDS = 4;

    private final Table table;
    private final ColumnMeanings columns;
    private final int person;
    private final WeightCells weights;
    private final Row first;
    private final Row last;
    private BigDecimal sum = BigDecimal.ZERO;
    private BigDecimal skipped = BigDecimal.ZERO;
    private int people;
    private int previous;

    /** {@code named} are the rows that name a person. There is at least one. */
    NonPersonRowCheck(Table table, ColumnMeanings columns, WeightCells weights, List<Row> named) {
        this.table = table;
        this.columns = columns;
        this.person = columns.index(columns.person().orElseThrow());
        this.weights = weights;
        this.first = named.getFirst();
        this.last = named.getLast();
        this.previous = table.header() == null ? 0 : table.header().number();
    }

    /** Passes a row that is left out for another reason. A total may include it. */
    void skip(Row row) {
        previous = row.number();
        skipped = skipped.add(weights.amount(row).orElse(BigDecimal.ZERO));
    }

    /** Why the next row of the body is left out; empty if it is about a person. */
    Optional<LeftOut> next(Row row, boolean namesPerson) {
        boolean afterGap = row.number() > previous + 1;
        previous = row.number();

        if (isTotal(row, namesPerson)) {
            return leftOut(row, "total", "is a total");
        }
        if (namesPerson && !isCaption(row)) {
            count(row);
        } else if (table.header() == null && row.number() <= first.number() && isTitle(row)) {
            return leftOut(row, "title", "is a title");
        } else if (!namesPerson && isNote(row, afterGap)) {
            return leftOut(row, "note", "is a note, not a person");
        }
        return Optional.empty();
    }

    /** Adds the row of a person to the sum that a total would have. */
    void count(Row row) {
        sum = sum.add(weights.amount(row).orElse(BigDecimal.ZERO));
        people++;
    }

    private boolean isTotal(Row row, boolean namesPerson) {
        boolean addsUp =
                people > 1
                        && weights.amount(row)
                                .filter(value ->
                                        value.compareTo(sum) == 0
                                                || value.compareTo(sum.add(skipped)) == 0)
                                .isPresent();
        if (namesPerson) {
            // "total" is also a valid handle.
            return addsUp && Hint.TOTAL.is(row.cell(person));
        }
        if (PersonCell.resemblesAddress(row.cell(person))) {
            return false;
        }
        boolean isFooter =
                people > 2
                        && row.index() > last.index()
                        && row.filled().count() + 1 < first.filled().count();
        return row.filled().anyMatch(NonPersonRowCheck::saysTotal)
                || (addsUp && isFooter)
                || (addsUp && row.filled().allMatch(NumberCell::isOne));
    }

    static boolean saysTotal(String cell) {
        List<String> words = Cells.words(cell);
        // These two are also given names.
        boolean isName = words.size() > 1 && Set.of("sum", "suma").contains(words.getFirst());
        return !words.isEmpty()
                && words.size() <= MAX_TOTAL_WORDS
                && ((Hint.TOTAL.is(words.getFirst()) && !isName)
                        || words.getLast().equals("total"));
    }

    /** "Members" above a column of handles is a valid handle too. */
    private boolean isCaption(Row row) {
        return table.header() == null
                && row.number() == first.number()
                && columns.of(person) == Meaning.HANDLE
                && !PersonCell.isPerson(row.cell(person));
    }

    private boolean isTitle(Row row) {
        String cell = row.cell(person);
        boolean lacksOnlyPerson =
                cell.isEmpty() && row.filled().count() >= Math.max(2, first.filled().count() - 1);
        return !PersonCell.resemblesAddress(cell)
                && !PersonCell.isTypedHandle(cell)
                && weights.amount(row).isEmpty()
                && !lacksOnlyPerson;
    }

    private boolean isNote(Row row, boolean afterGap) {
        String text = row.filled().findFirst().orElse("");
        if (text.startsWith("#") && !text.endsWith("!") && !text.equals("#N/A")) {
            return row.cell(0).startsWith("# ") || row.filled().count() == 1;
        }
        if (PersonCell.resemblesAddress(row.cell(person))
                || weights.amount(row).filter(value -> value.signum() > 0).isPresent()) {
            return false;
        }
        if (row.number() < first.number() && row.cell(person).isEmpty() && hasOnlyUnits(row)) {
            return true;
        }
        // Rows that were numbered in advance, or whose formulas give 0.
        if (row.cell(person).isEmpty() && row.filled().allMatch(NumberCell::isOne)) {
            return true;
        }
        return row.filled().count() == 1
                && (afterGap || (row.number() > last.number() && REMARK.matcher(text).find()));
    }

    private boolean hasOnlyUnits(Row row) {
        return IntStream.range(0, row.width())
                .allMatch(column ->
                        row.cell(column).isEmpty()
                                || columns.of(column) == Meaning.WEIGHT
                                || row.cell(column).matches("[(\\[].*"));
    }

    private static Optional<LeftOut> leftOut(Row row, String rule, String message) {
        return Optional.of(LeftOut.of(row, rule, message, false));
    }
}
