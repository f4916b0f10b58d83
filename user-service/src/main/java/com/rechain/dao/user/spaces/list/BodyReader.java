package com.rechain.dao.user.spaces.list;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.list.cell.Meaning;
import com.rechain.dao.user.spaces.list.cell.PersonCell;
import com.rechain.dao.user.spaces.list.column.Column;
import com.rechain.dao.user.spaces.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.list.column.Table;
import com.rechain.dao.user.spaces.list.file.ListFormat;
import com.rechain.dao.user.spaces.list.file.Row;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the rows of a table whose columns are decided. */
final class BodyReader {
    private final PeopleList list;
    private final Table table;
    private final List<Column> columns;
    private final ColumnMeanings meanings;
    private final WeightScale ofSpace;
    private final Meaning by;
    private final boolean namesStandAlone;
    private final Map<String, Optional<PersonCell>> people = new HashMap<>();

    BodyReader(
            PeopleList list,
            Table table,
            List<Column> columns,
            ColumnMeanings meanings,
            WeightScale ofSpace) {
        this.list = list;
        this.table = table;
        this.columns = columns;
        this.meanings = meanings;
        this.ofSpace = ofSpace;
        by = meanings.person().orElseThrow();
        namesStandAlone =
                list.readsAddressless()
                        && meanings.index(Meaning.WEIGHT) < 0
                        && table.body().stream()
                                        .filter(this::namesPerson)
                                        .mapToLong(row -> row.filled().count())
                                        .min()
                                        .orElse(0)
                                <= 2;
    }

    void read(LocalDate today) {
        RowSelection selection = new RowSelection(list, this::namesPerson, this::isPerson);
        List<Row> original = selection.byPosition(table, meanings);
        int width = width(original.stream().filter(this::namesPerson).toList());
        List<Row> body =
                ListCell.apply(
                        list.options().corrections(), original, Math.min(width, columns.size()));
        selection.byContent(table, body, columns, meanings, today);
        List<Row> used = body.stream().filter(selection::isUsed).filter(this::isPerson).toList();
        List<Row> named = used.stream().filter(this::namesPerson).toList();
        WeightCells weights = new WeightCells(meanings.index(Meaning.WEIGHT), used, ofSpace);
        if (!weights.settle(list)) {
            return;
        }
        table.above().forEach(row -> list.add(aboveHeader(row, meanings.index(by))));
        if (!body.isEmpty()) {
            readRows(
                    body,
                    selection,
                    new NonPersonRowCheck(table, meanings, weights, named.isEmpty() ? body : named),
                    new RowReader(list, list.purpose(), meanings, weights, width));
            RepeatedPeople.settle(list, ofSpace.decimals());
            askAboutLines();
        }
    }

    private void readRows(
            List<Row> body, RowSelection selection, NonPersonRowCheck others, RowReader lines) {
        int count = 0;
        for (Row row : body) {
            if (!selection.isUsed(row)) {
                others.skip(row);
            }
            Optional<LeftOut> other =
                    selection.leftOut(row).or(() -> others.next(row, namesPerson(row)));
            if (other.isPresent()) {
                list.add(other.get());
            } else if (++count > list.purpose().maxLines()) {
                throw tooMany();
            } else if (isAddressless(row)) {
                others.count(row);
                lines.read(row, PersonCell.NO_ADDRESS);
            } else if (hasNameButNoAddress(row)) {
                list.refuse(
                        row,
                        "name-alone",
                        "must have more than a name, which may be a heading. Write - as the address of a person without one");
            } else {
                lines.read(row, person(row).orElse(null));
            }
        }
    }

    private Optional<PersonCell> person(Row row) {
        return people.computeIfAbsent(
                row.cell(meanings.index(by)), cell -> PersonCell.read(by.kind(), cell));
    }

    private boolean namesPerson(Row row) {
        return person(row).isPresent();
    }

    private boolean isPerson(Row row) {
        return namesPerson(row) || isAddressless(row);
    }

    /** Where other rows have more than a name and an address, a name alone may be a heading. */
    private boolean isAddressless(Row row) {
        return hasNameButNoAddress(row) && (namesStandAlone || row.filled().count() > 1);
    }

    /** A mistyped or misplaced address stays a mistake. */
    private boolean hasNameButNoAddress(Row row) {
        return list.readsAddressless()
                && by == Meaning.EMAIL
                && PersonCell.saysNone(row.cell(meanings.index(by)))
                && !row.hasAddress()
                && row.filled().noneMatch(NonPersonRowCheck::saysTotal)
                && Objects.toString(RowReader.name(row, meanings, PersonCell.NO_ADDRESS), "")
                        .codePoints()
                        .anyMatch(Character::isLetter);
    }

    private static LeftOut aboveHeader(Row row, int person) {
        return row.width() > 1 && PersonCell.address(row.cell(person)).isPresent()
                ? LeftOut.of(row, "above-header", "must not name a person above the header", true)
                : LeftOut.of(row, "title", "is a title", false);
    }

    /** How many cells a row of a text can have: as many as the header, or as the shortest row. */
    private int width(List<Row> named) {
        if (list.file().format() != ListFormat.CSV) {
            return Integer.MAX_VALUE;
        }
        if (table.header() != null) {
            return table.header().cells().size();
        }
        int used =
                IntStream.range(0, columns.size())
                                .filter(column -> meanings.of(column) != Meaning.IGNORED)
                                .max()
                                .orElse(0)
                        + 1;
        return meanings.index(Meaning.WEIGHT) < 0
                ? Integer.MAX_VALUE
                : Math.max(
                        used, named.stream().mapToInt(row -> row.cells().size()).min().orElse(0));
    }

    private ProblemException tooMany() {
        String detail =
                "A list can have at most %d people. Send the others in another list."
                        .formatted(list.purpose().maxLines());
        return new ProblemException(
                PlatformProblem.PAYLOAD_TOO_LARGE.with(detail).because("file", "size", detail));
    }

    private void askAboutLines() {
        int needed = list.decimals(ofSpace.decimals());
        for (ListLine line : needed > ofSpace.decimals() ? list.lines() : List.<ListLine>of()) {
            BigDecimal amount = line.amount();
            if (amount != null && amount.scale() == needed) {
                list.ask(Questions.decimals(line, amount, ofSpace.decimals()));
                break;
            }
        }
        if (!list.options().confirmRoles()) {
            RoleConfirmation.of(list, meanings.index(Meaning.ROLE)).ifPresent(list::ask);
        }
    }
}
