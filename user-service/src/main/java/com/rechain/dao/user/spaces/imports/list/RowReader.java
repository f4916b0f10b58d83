package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.LanguageCell;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.cell.RoleCell;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.math.BigDecimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parses one person's row of an uploaded member list, and records each error in it. */
final class RowReader {
    private static final TextRule MESSAGE = TextRule.lines(0, 1_000);
    private static final TextRule NAME = TextRule.line(0, 100);

    private final PeopleList list;
    private final ColumnMeanings columns;
    private final WeightCells weights;
    private final int width;
    private boolean isValid;

    /** A cell beyond {@code width} is an error, such as the 250 of an unquoted 1,250 in CSV. */
    RowReader(PeopleList list, ColumnMeanings columns, WeightCells weights, int width) {
        this.list = list;
        this.columns = columns;
        this.weights = weights;
        this.width = width;
    }

    /** Adds the line or its mistakes to the list. {@code person} is null if the row names none. */
    void read(Row row, @Nullable PersonCell person) {
        isValid = true;
        if (hasStrayCell(row)) {
            return;
        }
        if (person == null) {
            Meaning by = columns.person().orElseThrow();
            String expected =
                    "must name a person by %s, such as %s"
                            .formatted(by.kind().field(), by.kind().example());
            refuse(row, by.kind().field(), expected + Cells.butNotSuffix(cell(row, by)));
        }
        SpaceRole role = role(row);
        BigDecimal amount = amount(row);
        String message = message(row);
        if (person != null && isValid) {
            String place = list.file().format().place(row.number());
            // An unusable language or name is dropped; the person is still invited.
            String locale = LanguageCell.tag(cell(row, Meaning.LANGUAGE)).orElse(null);
            String name = name(row, columns, person);
            list.add(new ListLine(row, place, person, amount, role, message, name, locale));
        }
    }

    private boolean hasStrayCell(Row row) {
        int weight = columns.index(Meaning.WEIGHT);
        for (int column = 0; column < row.width(); column++) {
            boolean continuesWeight =
                    weight >= 0
                            && column == weight + 1
                            && list.file().separator() == ','
                            && list.columns().get(column).header().isEmpty()
                            && !list.columns().get(weight).header().isEmpty()
                            && NumberCell.isNumber(row.cell(column));
            if (!row.cell(column).isEmpty() && (column >= width || continuesWeight)) {
                String message = "must not have %s in column %d, which has no name";
                String quoted = Cells.quote(row.cell(column));
                refuse(row, "columns", message.formatted(quoted, column + 1));
                return true;
            }
        }
        return false;
    }

    private @Nullable SpaceRole role(Row row) {
        String text = cell(row, Meaning.ROLE);
        SpaceRole role = text.isEmpty() ? null : RoleCell.read(text).orElse(null);
        if (role == null && !text.isEmpty()) {
            String roles = Arrays.toString(SpaceRole.values());
            String message = "must have one of " + roles + " as role, or none";
            refuse(row, "role", message + Cells.butNotSuffix(text));
        }
        return role;
    }

    private @Nullable BigDecimal amount(Row row) {
        String text = cell(row, Meaning.WEIGHT);
        BigDecimal amount = weights.amount(row).orElse(null);
        if (amount == null && (list.purpose() == ListPurpose.WEIGHTS || !text.isEmpty())) {
            String message =
                    weights.isFraction(row)
                            ? "must have the same denominator as the other weights"
                            : "must have a number of up to 38 digits as weight, such as 250 or 12.5";
            refuse(row, "weight", message + Cells.butNotSuffix(text));
        }
        return amount;
    }

    private @Nullable String message(Row row) {
        String message = WrittenText.clean(cell(row, Meaning.MESSAGE));
        if (MESSAGE.check("message", message).isPresent()) {
            String limit = "at most 1000 characters, without control characters";
            refuse(row, "message", "must have a message of " + limit);
        }
        return message.isEmpty() ? null : message;
    }

    /** Joins the name columns. A "Name" column stands in for a missing first or last name. */
    static @Nullable String name(Row row, ColumnMeanings columns, PersonCell person) {
        String first = row.cell(columns.index(Meaning.FIRST_NAME));
        String last = row.cell(columns.index(Meaning.LAST_NAME));
        String whole = row.cell(columns.index(Meaning.NAME));
        String joined = first + " " + last;
        if (first.isEmpty() || last.isEmpty()) {
            joined = whole.contains(first + last) ? whole : first + " " + whole + " " + last;
        }
        joined = row.width() == 1 ? PersonCell.stripListMarks(joined) : joined;
        String written = joined.isBlank() ? person.name() : joined;
        String name = WrittenText.cleanLine(written.replaceAll("\\s+", " "));
        return name.isEmpty() || NAME.check("name", name).isPresent() ? null : name;
    }

    private String cell(Row row, Meaning meaning) {
        return row.cell(columns.index(meaning));
    }

    private void refuse(Row row, String rule, String message) {
        isValid = false;
        list.refuse(row, rule, message);
    }
}
