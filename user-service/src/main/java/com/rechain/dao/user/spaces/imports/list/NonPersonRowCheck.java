package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.group.RowGroup;
import com.rechain.dao.user.spaces.imports.list.group.TotalRowDetector;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the titles, totals and notes in an uploaded member list, and skips them. An unclear row
 * raises a question to the uploader if it would become a member, and is an error otherwise.
 */
final class NonPersonRowCheck {
    // Matches remarks such as "Printed on 1 May" and "Source: register".
    private static final Pattern REMARK =
            Pattern.compile("\\d\\S{0,20} | \\d|: | = |( \\S{1,40}){4}");
    private static final int MAX_TOTAL_WORDS = 4;
    private static final int MAX_QUESTIONS = 30;

    private final ListBodyReader reader;
    private final ColumnMeanings columns;
    private final int personColumn;
    private final WeightCells weights;
    private final RowSelection selection;
    private final List<Row> body;
    private final List<Row> personRows;
    private final @Nullable Row header;
    private final long fewestCells;
    private final TotalRowDetector sums;
    private final boolean haveFullNames;

    NonPersonRowCheck(
            ListBodyReader reader,
            ColumnMeanings columns,
            WeightCells weights,
            RowSelection selection,
            List<Row> body,
            @Nullable Row header) {
        this.reader = reader;
        this.columns = columns;
        this.personColumn = columns.index(columns.person().orElseThrow());
        this.weights = weights;
        this.selection = selection;
        this.body = body;
        this.header = header;
        List<Row> used = body.stream().filter(selection::isUsed).toList();
        List<Row> withPerson = used.stream().filter(reader::namesPerson).toList();
        personRows = withPerson.isEmpty() ? body : withPerson;
        fewestCells = personRows.stream().mapToLong(Row::filledCount).min().orElse(0);
        Map<Row, BigDecimal> amounts = new IdentityHashMap<>();
        body.stream()
                .filter(row -> !isCalledTotal(row))
                .forEach(row -> weights.amount(row).ifPresent(amount -> amounts.put(row, amount)));
        sums = new TotalRowDetector(used, body, amounts, this::mayBeSum);
        long full = personRows.stream().map(reader::name).filter(PersonCell::isName).count();
        haveFullNames = 2 * full >= personRows.size();
    }

    /** Skips rows that are not people, and asks the uploader about doubtful ones. */
    void check() {
        List<RowGroup> doubts = new ArrayList<>();
        List<Row> headings = new ArrayList<>();
        int previous = header == null ? 0 : header.number();
        boolean isFooter = false;
        for (Row row : body) {
            boolean afterGap = row.number() > previous + 1;
            previous = row.number();
            boolean isBelow = row.index() > personRows.getLast().index();
            isFooter |= isBelow && (afterGap || isTotal(row) || sums.isLikelyTotal(row));
            if (!selection.isUsed(row)) {
                continue;
            }
            if (isTotal(row)) {
                selection.leaveOut(row, "total");
            } else if (header == null
                    && row.index() <= personRows.getFirst().index()
                    && isTitle(row)) {
                selection.leaveOut(row, "title");
            } else if (!reader.namesPerson(row) && isNote(row, afterGap)) {
                selection.leaveOut(row, "note");
            } else if (mayBeTotal(row)) {
                doubts.add(doubt("total", row, isLikelyPerson(row)));
            } else if (mayBeStatistic(row, isFooter)) {
                boolean isFigure = countsAll(row) || (isFooter && sums.isCountOrAverage(row));
                doubts.add(doubt("total", row, hasTypicalName(row) && !isFigure));
            } else if (hasOnlyName(row) && (afterGap || isLikelyHeading(row))) {
                headings.add(row);
            } else if (reader.isAddressless(row) && mayBeHeader(row)) {
                doubts.add(doubt("title", row, header != null && hasTypicalName(row)));
            } else if (reader.isAddressless(row)
                    && (hasOnlyName(row)
                            || !hasTypicalName(row)
                            || row.filledCount() < fewestCells - 1)) {
                boolean hasWeight = weights.amount(row).filter(one -> one.signum() > 0).isPresent();
                doubts.add(
                        doubt("title", row, hasTypicalName(row) || hasDetails(row) || hasWeight));
            }
        }
        // If later groups have a heading, treat a name-only first row as a heading too.
        if (!headings.isEmpty()
                && headings.getFirst().index() < personRows.getLast().index()
                && hasOnlyName(body.getFirst())
                && doubts.removeIf(doubt -> doubt.rows().contains(body.getFirst()))) {
            headings.addFirst(body.getFirst());
        }
        headings.forEach(row -> doubts.add(doubt("title", row, false)));
        for (RowGroup group : RowGroup.mergeIfTooMany(doubts, MAX_QUESTIONS)) {
            Row row = group.rows().getFirst();
            selection.askAndApply(
                    group, group.suggestsImport() || !(isLabelOfSum(row) || mayBeHeader(row)));
        }
    }

    private static RowGroup doubt(String kind, Row row, boolean isLikelyPerson) {
        return new RowGroup(kind + "-" + row.index(), row.summary(), List.of(row), isLikelyPerson);
    }

    /** Whether a row could be a total. A row with the valid handle "total" qualifies. */
    private boolean mayBeSum(Row row) {
        return reader.namesPerson(row)
                ? ListKeywords.TOTAL.is(row.cell(personColumn))
                : !PersonCell.resemblesAddress(row.cell(personColumn));
    }

    private boolean isCalledTotal(Row row) {
        return !reader.namesPerson(row)
                && mayBeSum(row)
                && (reader.isAddressless(row)
                        ? ListKeywords.TOTAL.is(reader.name(row))
                        : saysTotal(row));
    }

    private boolean isTotal(Row row) {
        boolean isFooter =
                row.index() > personRows.getLast().index()
                        && !reader.isPerson(row)
                        && row.filledCount() + 1 < personRows.getFirst().filledCount();
        boolean isPlain = reader.namesPerson(row) || isFooter || hasOnlyNumbers(row);
        return isCalledTotal(row) || (sums.isSumRow(row) && isPlain);
    }

    private boolean mayBeTotal(Row row) {
        return reader.isAddressless(row)
                ? sums.isSumRow(row) || sums.isNearlySumOfOthers(row) || saysTotal(row)
                : sums.isSumRow(row) && reader.readsAddressless();
    }

    /** Whether a row may be a statistic: a count, an average or a figure outside the total. */
    private boolean mayBeStatistic(Row row, boolean isFooter) {
        boolean isLabel = reader.isAddressless(row) && row.filledCount() > 1 && !hasDetails(row);
        boolean isOnTop = body.size() > 2 && row.equals(body.getFirst()) && mayBeTotal(body.get(1));
        return isLabel && (isFooter || isOnTop || countsAll(row) || sums.isCountOrAverage(row));
    }

    /** Whether the first or last row holds the count of the other rows, not a running number. */
    private boolean countsAll(Row row) {
        int others = body.size() - 1;
        return others > 2
                && (row.equals(body.getFirst()) || row.equals(body.getLast()))
                && row.columns(String.valueOf(others)::equals).stream()
                        .anyMatch(i -> !body.get(others - 1).cell(i).equals("" + (others - 1)));
    }

    private boolean isLabelOfSum(Row row) {
        return saysTotal(row) || (sums.isSumRow(row) && !hasTypicalName(row));
    }

    private boolean isLikelyPerson(Row row) {
        boolean isLabel = isLabelOfSum(row) && (sums.isSumRow(row) || !hasTypicalName(row));
        return reader.isAddressless(row)
                && !(isLabel && (saysTotal(row) || sums.isLikelyTotal(row)))
                && (hasDetails(row) || !(isLabel || sums.isLikelyTotal(row)));
    }

    /** Whether a row may be an unrecognised header: first, or a word above the addresses. */
    private boolean mayBeHeader(Row row) {
        boolean hasWords =
                row.filledCount() > 1 && !Cells.normalize(row.cell(personColumn)).isEmpty();
        boolean isAbove =
                header == null
                        ? hasWords && row.index() < personRows.getFirst().index()
                        : row.index() == 0;
        return isAbove && weights.amount(row).isEmpty();
    }

    /** Whether a row has only a name, in a list that has email addresses. */
    private boolean hasOnlyName(Row row) {
        return row.filledCount() == 1
                && reader.isAddressless(row)
                && reader.namesPerson(personRows.getFirst());
    }

    /** Headings in one list often share a word and have rows of people between them. */
    private boolean isLikelyHeading(Row row) {
        Row top = body.getFirst();
        String name = reader.name(row);
        boolean isBetween =
                row.index() > personRows.getFirst().index()
                        && row.index() < personRows.getLast().index();
        boolean isAkin = !Collections.disjoint(Cells.words(reader.name(top)), Cells.words(name));
        return !hasTypicalName(row)
                || ListKeywords.anyIn(name, ListKeywords.ORDINARY, ListKeywords.LIMITED)
                || (hasOnlyName(top) && isBetween && isAkin);
    }

    /** Whether a row's name has the same form as the other names in the list. */
    private boolean hasTypicalName(Row row) {
        return PersonCell.isName(reader.name(row))
                || !(haveFullNames || REMARK.matcher(reader.name(row)).find());
    }

    /** Whether a row has more than a label and numbers, such as a street. */
    private static boolean hasDetails(Row row) {
        return row.filled().filter(cell -> !NumberCell.isNumber(cell)).count() > 1;
    }

    private static boolean saysTotal(Row row) {
        return row.has(NonPersonRowCheck::saysTotal);
    }

    private static boolean saysTotal(String cell) {
        List<String> words = Cells.words(cell);
        // These two are also given names.
        boolean isName = words.size() > 1 && Set.of("sum", "suma").contains(words.getFirst());
        return !words.isEmpty()
                && words.size() <= MAX_TOTAL_WORDS
                && ((ListKeywords.TOTAL.is(words.getFirst()) && !isName)
                        || words.getLast().equals("total"));
    }

    private boolean isTitle(Row row) {
        String cell = row.cell(personColumn);
        if (reader.namesPerson(row)) {
            // "Members" above a column of handles is a valid handle too.
            return columns.of(personColumn) == Meaning.HANDLE
                    && !PersonCell.isPerson(cell)
                    && weights.amount(row).isEmpty();
        }
        boolean lacksOnlyPerson =
                cell.isEmpty()
                        && row.filledCount()
                                >= Math.max(2, personRows.getFirst().filledCount() - 1);
        return !PersonCell.resemblesAddress(cell)
                && !PersonCell.isTypedHandle(cell)
                && weights.amount(row).isEmpty()
                && !lacksOnlyPerson
                && !reader.isAddressless(row)
                && !(reader.readsAddressless() && row.filled().allMatch(PersonCell::isName));
    }

    private boolean isNote(Row row, boolean afterGap) {
        String text = row.filled().findFirst().orElse("");
        if (text.startsWith("#") && !text.endsWith("!") && !text.equals("#N/A")) {
            return row.cell(0).startsWith("# ") || row.filledCount() == 1;
        }
        if (PersonCell.resemblesAddress(row.cell(personColumn))
                || weights.amount(row).filter(value -> value.signum() > 0).isPresent()) {
            return false;
        }
        // Notes include a row of units, pre-numbered blank rows and rows whose formulas give 0.
        boolean isUnits = row.number() < personRows.getFirst().number() && hasOnlyUnits(row);
        boolean isRemark =
                row.number() > personRows.getLast().number() && REMARK.matcher(text).find();
        boolean isName = reader.isAddressless(row) && PersonCell.isName(text);
        return (row.cell(personColumn).isEmpty() && (isUnits || hasOnlyNumbers(row)))
                || (row.filledCount() == 1 && !isName && (afterGap || isRemark));
    }

    private boolean hasOnlyUnits(Row row) {
        return row.columns(cell -> !cell.matches("|[(\\[].*")).stream()
                .allMatch(column -> columns.of(column) == Meaning.WEIGHT);
    }

    private static boolean hasOnlyNumbers(Row row) {
        return row.filled().allMatch(NumberCell::isNumber);
    }
}
