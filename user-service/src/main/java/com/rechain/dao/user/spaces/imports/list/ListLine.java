package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One person in an uploaded member list, with parsed cells. Null stands for an empty cell.
 *
 * @param place where it was read, such as {@code line 17}
 * @param personCell the cell that identifies the person: an email address, a handle or an id
 * @param amount the weight as people read it, such as 12.5
 */
public record ListLine(
        Row row,
        String place,
        PersonCell personCell,
        @Nullable BigDecimal amount,
        @Nullable SpaceRole role,
        @Nullable String message,
        @Nullable String name,
        @Nullable String locale) {
    /** "(Garage)" is no part of a name, but "(jun.)" is. */
    private static final String REMARK = "\\((?!\\p{L}+\\.\\)).*";

    public PersonReference person() {
        return personCell.person();
    }

    /** The email address, handle or id as it was written. */
    public String text() {
        return personCell.text();
    }

    /** The weight as a whole number of the smallest unit; null if the row has none. */
    public @Nullable Weight weight(int decimals) {
        return amount == null
                ? null
                : new Weight(amount.movePointRight(decimals).toBigIntegerExact());
    }

    /** Whether the row has only a name. */
    public boolean lacksAddress() {
        return text().isEmpty();
    }

    public String nameKey() {
        return Cells.nameKey(Objects.toString(name, ""));
    }

    /** Whether two lines with one email address may be the same person, judging by name. */
    public boolean mayBeSamePersonAs(ListLine other) {
        return words().containsAll(other.words()) || other.words().containsAll(words());
    }

    List<String> words() {
        return Cells.nameWords(Objects.toString(name, "").replaceFirst(REMARK, ""));
    }

    ListLine withPerson(PersonReference other) {
        PersonCell found = new PersonCell(other, text(), personCell.name());
        return new ListLine(row, place, found, amount, role, message, name, locale);
    }

    ListLine with(BigDecimal other) {
        return new ListLine(row, place, personCell, other, role, message, name, locale);
    }
}
