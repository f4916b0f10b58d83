package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.column.Table;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.group.ListSections;
import com.rechain.dao.user.spaces.imports.list.group.MarkedRows;
import com.rechain.dao.user.spaces.imports.list.group.RowGroup;
import com.rechain.dao.user.spaces.imports.list.group.StatusColumn;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which rows of an uploaded list to skip, asking the uploader about unusual ones. */
final class RowSelection {
    private static final int MAX_LEGEND_ROWS = 20;

    private final PeopleList list;
    private final ListOptions options;
    private final ListBodyReader reader;
    private final Table table;
    private final ColumnMeanings meanings;
    private final Map<Integer, LeftOut> leftOut = new HashMap<>();

    RowSelection(PeopleList list, ListBodyReader reader, Table table, ColumnMeanings meanings) {
        this.list = list;
        this.options = list.options();
        this.reader = reader;
        this.table = table;
        this.meanings = meanings;
    }

    /**
     * Asks about hidden rows and further tables. Returns the body, with the columns of those tables
     * aligned.
     */
    List<Row> selectByPosition() {
        List<Row> hidden = table.body().stream().filter(Row::hidden).toList();
        RowGroup ofHidden = new RowGroup("hidden", "", hidden, false);
        if (hidden.stream().anyMatch(reader::isPerson)) {
            askAndApply(ofHidden, false);
        } else {
            leaveOut(ofHidden);
        }
        ListSections sections =
                new ListSections(table, meanings, reader::namesPerson, reader::isPerson);
        BitSet answered = new BitSet();
        for (RowGroup group : sections.groups()) {
            askAndApply(group.with(group.rows().stream().filter(this::isUsed).toList()), true);
            boolean isAligned = options.guess() || options.groups().containsKey(group.id());
            group.rows().forEach(row -> answered.set(row.index(), isAligned));
        }
        table.secondHeader()
                .filter(_ -> options.guess() || !options.columns().isEmpty())
                .ifPresent(row -> leaveOut(row, "note"));
        // Without answers a heading stays an error, so a script cannot import a second table
        // unnoticed.
        boolean isAnswered =
                options.guess() || options.addressless() || !options.groups().isEmpty();
        table.body().stream()
                .filter(row -> sections.isTitle(row) && (isAnswered || sections.repeatsHeader(row)))
                .filter(this::isUsed)
                .forEach(row -> leaveOut(row, "title"));
        return table.body().stream()
                .map(row -> answered.get(row.index()) ? sections.aligned(row) : row)
                .toList();
    }

    /** Asks about rows whose formatting or status suggests a former member, once per row. */
    void selectByContent(List<Row> body, List<Column> columns, LocalDate today) {
        List<Row> rows = new ArrayList<>();
        boolean hasBegun = body.stream().noneMatch(reader::namesPerson);
        for (Row row : body) {
            boolean mayBePerson =
                    hasBegun && row.filledCount() > 1 && !row.has(ListKeywords.TOTAL::isIn);
            hasBegun |= reader.namesPerson(row);
            if (isUsed(row) && (reader.isDataRow(row) || mayBePerson)) {
                rows.add(row);
            }
        }
        List<RowGroup> groups = new ArrayList<>(MarkedRows.of(rows, columns, meanings));
        // In a list of weights, a missing weight is a mistake.
        groups.removeIf(
                group -> group.id().equals("unweighted") && list.purpose() == ListPurpose.WEIGHTS);
        for (Column column : columns.stream().filter(one -> !one.isLookedUp()).toList()) {
            groups.addAll(
                    new StatusColumn(column, meanings.of(column.index()), rows).groups(today));
        }
        List<Row> legendRows =
                Stream.concat(table.above().stream(), body.stream())
                        .filter(row -> !reader.namesPerson(row) && row.filledCount() <= 2)
                        .filter(row -> row.has(MarkedRows::isLegend))
                        .limit(MAX_LEGEND_ROWS)
                        .toList();
        List<RowGroup> explained =
                groups.stream()
                        .flatMap(group -> MarkedRows.splitByLegend(group, legendRows))
                        .sorted(Comparator.comparing(RowGroup::suggestsImport))
                        .toList();
        BitSet asked = new BitSet();
        for (RowGroup group : explained) {
            List<Row> open = group.rows().stream().filter(row -> !asked.get(row.index())).toList();
            if ((!group.suggestsImport() || open.stream().anyMatch(reader::isPerson))
                    && list.mayAskMore()) {
                open.forEach(row -> asked.set(row.index(), !group.suggestsImport()));
                askAndApply(group.with(open), true);
            }
        }
    }

    void askAndApply(RowGroup group, boolean isUsedByDefault) {
        if (!group.rows().isEmpty() && !list.decide(group, isUsedByDefault)) {
            leaveOut(group);
        }
    }

    void leaveOut(Row row, String kind) {
        leaveOut(new RowGroup(kind, "", List.of(row), false));
    }

    private void leaveOut(RowGroup group) {
        for (Row row : group.rows()) {
            leftOut.put(
                    row.index(),
                    LeftOut.of(row, group.kind(), ListImportPrompts.skipReason(group), false));
        }
    }

    boolean isUsed(Row row) {
        return !leftOut.containsKey(row.index());
    }

    Optional<LeftOut> leftOut(Row row) {
        return Optional.ofNullable(leftOut.get(row.index()));
    }
}
