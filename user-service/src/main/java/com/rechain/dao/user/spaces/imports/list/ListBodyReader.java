package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.column.Table;
import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads the rows below the header of an uploaded member list, once its columns are known. */
final class ListBodyReader {
    private final PeopleList list;
    private final Table table;
    private final List<Column> columns;
    private final ColumnMeanings meanings;
    private final WeightScale spaceScale;
    private final Meaning personColumn;
    private final boolean allowsNameOnlyRows;
    private final boolean namesAreInEmailColumn;
    private final Map<String, Optional<PersonCell>> people = new HashMap<>();

    ListBodyReader(
            PeopleList list,
            Table table,
            List<Column> columns,
            ColumnMeanings meanings,
            WeightScale spaceScale) {
        this.list = list;
        this.table = table;
        this.columns = columns;
        this.meanings = meanings;
        this.spaceScale = spaceScale;
        personColumn = meanings.person().orElseThrow();
        List<Row> named = table.body().stream().filter(this::namesPerson).toList();
        boolean isNarrow =
                named.isEmpty() || named.stream().anyMatch(row -> row.filledCount() <= 2);
        allowsNameOnlyRows = isNarrow && meanings.index(Meaning.WEIGHT) < 0;
        namesAreInEmailColumn =
                !meanings.hasNames() && named.stream().anyMatch(row -> !name(row).isEmpty());
    }

    void read(LocalDate today) {
        RowSelection selection = new RowSelection(list, this, table, meanings);
        List<Row> original = selection.selectByPosition();
        int width = width(original.stream().filter(this::namesPerson).toList());
        List<ListCell> corrections = list.options().corrections();
        List<Row> body = ListCell.apply(corrections, original, Math.min(width, columns.size()));
        selection.selectByContent(body, columns, today);
        List<Row> used = body.stream().filter(selection::isUsed).filter(this::isDataRow).toList();

        WeightCells weights = new WeightCells(meanings.index(Meaning.WEIGHT), used, spaceScale);
        if (!weights.resolveFormat(list)) {
            return;
        }
        table.above().forEach(row -> list.add(aboveHeader(row, meanings.index(personColumn))));
        if (!body.isEmpty()) {
            new NonPersonRowCheck(this, meanings, weights, selection, body, table.header()).check();
            readRows(body, selection, new RowReader(list, meanings, weights, width));
            RepeatedPeople.resolve(list, spaceScale.decimals());
            askAboutLines();
        }
    }

    private void readRows(List<Row> body, RowSelection selection, RowReader rowReader) {
        int count = 0;
        for (Row row : body) {
            Optional<LeftOut> leftOut = selection.leftOut(row);
            if (leftOut.isPresent()) {
                list.add(leftOut.get());
            } else if (++count > list.purpose().maxLines()) {
                throw ListFileErrors.tooLarge(
                        "A list can have at most %d people".formatted(count - 1));
            } else if (isAddressless(row)) {
                rowReader.read(row, withoutAddress(row));
            } else if (hasNameButNoAddress(row)) {
                list.refuse(
                        row,
                        "name-alone",
                        "must have more than a name, which may be a heading. Write - as the address of a person without one");
            } else {
                rowReader.read(row, person(row).orElse(null));
            }
        }
    }

    private Optional<PersonCell> person(Row row) {
        return people.computeIfAbsent(
                row.cell(meanings.index(personColumn)),
                cell -> PersonCell.read(personColumn.kind(), cell));
    }

    private PersonCell withoutAddress(Row row) {
        String cell = row.cell(meanings.index(personColumn));
        return PersonCell.withoutAddress(
                namesAreInEmailColumn && PersonCell.isName(cell) ? cell : "");
    }

    String name(Row row) {
        PersonCell person = person(row).orElseGet(() -> withoutAddress(row));
        return Objects.toString(RowReader.name(row, meanings, person), "");
    }

    boolean readsAddressless() {
        return list.readsAddressless();
    }

    boolean namesPerson(Row row) {
        return person(row).isPresent();
    }

    boolean isPerson(Row row) {
        return namesPerson(row) || isAddressless(row);
    }

    /** Whether a row is a person and not a total. Only such rows are used to detect formats. */
    boolean isDataRow(Row row) {
        return namesPerson(row) || (isAddressless(row) && !ListKeywords.TOTAL.isIn(name(row)));
    }

    /** A name-only row counts only in narrow lists, because elsewhere it may be a heading. */
    boolean isAddressless(Row row) {
        return hasNameButNoAddress(row) && (allowsNameOnlyRows || row.filledCount() > 1);
    }

    /** False for a mistyped or misplaced email address, which must stay an error. */
    private boolean hasNameButNoAddress(Row row) {
        return list.readsAddressless()
                && personColumn == Meaning.EMAIL
                && !namesPerson(row)
                && PersonCell.meansNoAddress(row.cell(meanings.index(personColumn)))
                && !row.hasAddress()
                && name(row).codePoints().anyMatch(Character::isLetter);
    }

    private static LeftOut aboveHeader(Row row, int person) {
        return row.width() > 1 && PersonCell.address(row.cell(person)).isPresent()
                ? LeftOut.of(row, "above-header", "must not name a person above the header", true)
                : LeftOut.of(row, "title", "is a title", false);
    }

    /** The maximum cells in a CSV row: the width of the header, or else of the shortest row. */
    private int width(List<Row> named) {
        if (list.file().format() != ListFormat.CSV) {
            return Integer.MAX_VALUE;
        }
        if (table.header() != null) {
            return table.header().cells().size();
        }
        int shortest = named.stream().mapToInt(row -> row.cells().size()).min().orElse(0);
        boolean hasWeights = meanings.index(Meaning.WEIGHT) >= 0;
        return hasWeights ? Math.max(meanings.width(), shortest) : Integer.MAX_VALUE;
    }

    private void askAboutLines() {
        int needed = list.decimals(spaceScale.decimals());
        for (ListLine line : list.lines()) {
            BigDecimal amount = line.amount();
            if (needed > spaceScale.decimals() && amount != null && amount.scale() == needed) {
                list.ask(ListImportPrompts.decimals(line, amount, spaceScale.decimals()));
                break;
            }
        }
        if (!list.options().confirmRoles()) {
            RoleConfirmation.findQuestion(list, meanings.index(Meaning.ROLE)).ifPresent(list::ask);
        }
    }
}
