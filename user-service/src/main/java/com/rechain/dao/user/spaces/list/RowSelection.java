package com.rechain.dao.user.spaces.list;

import com.rechain.dao.user.spaces.list.cell.Hint;
import com.rechain.dao.user.spaces.list.column.Column;
import com.rechain.dao.user.spaces.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.list.column.Table;
import com.rechain.dao.user.spaces.list.file.Row;
import com.rechain.dao.user.spaces.list.group.MarkedRows;
import com.rechain.dao.user.spaces.list.group.RowGroup;
import com.rechain.dao.user.spaces.list.group.Sections;
import com.rechain.dao.user.spaces.list.group.StatusColumn;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks about each group of rows that may not be meant, and notes which rows are left out. */
final class RowSelection {
    private static final int MAX_QUESTIONS = 100;
    private static final int MAX_KEYS = 20;

    private final PeopleList list;
    private final ListOptions options;
    private final Predicate<Row> namesPerson;
    private final Predicate<Row> isPerson;
    private final Map<Integer, LeftOut> leftOut = new HashMap<>();

    /** {@code isPerson} also holds for the rows of people without an address, if those are read. */
    RowSelection(PeopleList list, Predicate<Row> namesPerson, Predicate<Row> isPerson) {
        this.isPerson = isPerson;
        this.list = list;
        this.options = list.options();
        this.namesPerson = namesPerson;
    }

    /**
     * Asks about hidden rows and further tables. Returns the body, with the columns of those tables
     * aligned.
     */
    List<Row> byPosition(Table table, ColumnMeanings meanings) {
        List<Row> hidden = table.body().stream().filter(Row::hidden).toList();
        RowGroup ofHidden = new RowGroup("hidden", "", hidden, false);
        if (hidden.stream().anyMatch(isPerson)) {
            settle(ofHidden, false);
        } else {
            leaveOut(ofHidden);
        }
        Sections sections = new Sections(table, meanings, namesPerson, isPerson);
        BitSet answered = new BitSet();
        for (RowGroup group : sections.groups()) {
            settle(group.with(group.rows().stream().filter(this::isUsed).toList()), true);
            group.rows()
                    .forEach(row ->
                            answered.set(
                                    row.index(),
                                    options.guess() || options.groups().containsKey(group.id())));
        }
        table.secondHeader()
                .filter(_ -> options.guess() || !options.columns().isEmpty())
                .ifPresent(row ->
                        leftOut.put(
                                row.index(),
                                LeftOut.of(row, "note", "is a note, not a person", false)));
        // Without answers, a heading stays a mistake, so that a program does not send a further
        // table unseen.
        boolean isAnswered =
                options.guess() || options.addressless() || !options.groups().isEmpty();
        table.body().stream()
                .filter(row -> sections.isTitle(row) && (isAnswered || sections.repeatsHeader(row)))
                .forEach(row ->
                        leftOut.putIfAbsent(
                                row.index(), LeftOut.of(row, "title", "is a title", false)));
        return table.body().stream()
                .map(row -> answered.get(row.index()) ? sections.aligned(row) : row)
                .toList();
    }

    /**
     * Asks about marks and statuses. A row with several signs of having left is asked about once.
     */
    void byContent(
            Table table,
            List<Row> body,
            List<Column> columns,
            ColumnMeanings meanings,
            LocalDate today) {
        int first = body.stream().filter(namesPerson).mapToInt(Row::index).findFirst().orElse(0);
        List<Row> rows =
                body.stream()
                        .filter(this::isUsed)
                        .filter(row ->
                                isPerson.test(row)
                                        || (row.index() > first
                                                && row.filled().count() > 1
                                                && row.filled().noneMatch(Hint.TOTAL::isIn)))
                        .toList();
        List<RowGroup> groups = new ArrayList<>(MarkedRows.of(rows, columns, meanings));
        // In a list of weights, a missing weight is a mistake.
        groups.removeIf(
                group -> group.id().equals("unweighted") && list.purpose() == ListPurpose.WEIGHTS);
        columns.stream()
                .filter(column -> !column.isLookedUp())
                .forEach(column ->
                        groups.addAll(
                                new StatusColumn(column, meanings.of(column.index()), rows)
                                        .groups(today)));
        List<Row> keys =
                Stream.concat(table.above().stream(), body.stream())
                        .filter(row ->
                                !namesPerson.test(row)
                                        && row.filled().count() <= 2
                                        && row.filled().anyMatch(MarkedRows::isKey))
                        .limit(MAX_KEYS)
                        .toList();
        List<RowGroup> explained =
                groups.stream()
                        .flatMap(group -> MarkedRows.byKey(group, keys))
                        .sorted(Comparator.comparing(RowGroup::isLikelyMeant))
                        .toList();
        BitSet asked = new BitSet();
        for (RowGroup group : explained) {
            List<Row> open = group.rows().stream().filter(row -> !asked.get(row.index())).toList();
            if ((!group.isLikelyMeant() || open.stream().anyMatch(isPerson))
                    && list.questions().size() < MAX_QUESTIONS) {
                open.forEach(row -> asked.set(row.index(), !group.isLikelyMeant()));
                settle(group.with(open), true);
            }
        }
    }

    private void settle(RowGroup group, boolean isUsedByDefault) {
        if (group.rows().isEmpty()) {
            return;
        }
        Boolean answer = options.groups().get(group.id());
        if (answer == null) {
            answer = options.guess() ? group.isLikelyMeant() : isUsedByDefault;
            list.ask(
                    Questions.group(group, list.file().format())
                            .choosing(
                                    Questions.use(group, group.isLikelyMeant()),
                                    Questions.use(group, answer)));
        }
        if (!answer) {
            leaveOut(group);
        }
    }

    private void leaveOut(RowGroup group) {
        group.rows()
                .forEach(row ->
                        leftOut.put(
                                row.index(),
                                LeftOut.of(row, group.kind(), Questions.reason(group), false)));
    }

    boolean isUsed(Row row) {
        return !leftOut.containsKey(row.index());
    }

    Optional<LeftOut> leftOut(Row row) {
        return Optional.ofNullable(leftOut.get(row.index()));
    }
}
