package com.rechain.dao.user.spaces.list.column;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.ColumnName.Match;
import com.rechain.dao.user.spaces.list.cell.Meaning;
import com.rechain.dao.user.spaces.list.cell.NumberCell;
import com.rechain.dao.user.spaces.list.cell.PersonCell;
import com.rechain.dao.user.spaces.list.cell.RoleCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what each column holds. A person's choice counts first, then the header, then the
 * content. Where two columns fit equally well, it decides nothing and notes a doubt.
 */
public final class ColumnGuess {
    private final List<Column> columns;
    private final String unit;
    private final ColumnMeanings found = new ColumnMeanings();

    /** {@code unit} is what the space calls its weights; it may be empty. */
    public ColumnGuess(List<Column> columns, List<ColumnChoice> chosen, String unit) {
        this.columns = columns;
        this.unit = unit;
        chosen.forEach(found::set);
    }

    /** Finds the people and their weights, and on request their names. */
    public ColumnMeanings forWeights(boolean withNames) {
        person();
        if (withNames) {
            names(true);
        }
        if (!weightByHeader() && found.doubts().isEmpty()) {
            List<Column> amounts = amounts();
            if (amounts.size() == 1 && amounts.getFirst().header().isEmpty()) {
                take(amounts.getFirst(), Meaning.WEIGHT);
            } else if (!amounts.isEmpty()) {
                found.doubt(choices(amounts, Meaning.WEIGHT));
            }
        }
        return found;
    }

    /** Finds the people and all that an invitation can have. */
    public ColumnMeanings forInvitations(boolean guessesNames) {
        person();
        boolean hasHeader = columns.stream().anyMatch(column -> !column.header().isEmpty());
        // Under a header that says nothing of weights, numbers are fees, years or the like.
        List<Column> likely =
                amounts().stream()
                        .filter(column -> !hasHeader || column.is(Meaning.WEIGHT, Match.WORD))
                        .toList();
        if (!weightByHeader() && found.doubts().isEmpty() && !likely.isEmpty()) {
            List<ColumnChoice> choices = new ArrayList<>(choices(likely, Meaning.WEIGHT));
            choices.add(new ColumnChoice(0, Meaning.WEIGHT));
            found.doubt(choices);
        }
        decide(
                Meaning.ROLE,
                column -> column.is(Meaning.ROLE, Match.API) && isOfApi(column),
                column ->
                        (column.name().meaning() == Meaning.ROLE || !hasHeader)
                                && hasOnlyRoles(column));
        decide(
                Meaning.MESSAGE,
                column -> column.is(Meaning.MESSAGE, Match.API),
                column -> column.is(Meaning.MESSAGE, Match.NAME));
        names(guessesNames);
        return found;
    }

    private void names(boolean guessesNames) {
        // Accounts have a name and a language of their own.
        if (found.index(Meaning.EMAIL) >= 0) {
            for (Meaning meaning :
                    List.of(
                            Meaning.FIRST_NAME,
                            Meaning.LAST_NAME,
                            Meaning.NAME,
                            Meaning.LANGUAGE)) {
                free(column -> column.name().meaning() == meaning).stream()
                        .filter(_ -> !found.isDecided(meaning))
                        .findFirst()
                        .ifPresent(column -> take(column, meaning));
            }
            namesByContent(guessesNames);
        }
    }

    private void person() {
        Predicate<Column> ids = column -> column.mostly(PersonCell::isId);
        Predicate<Column> handles = column -> column.mostly(PersonCell::isTypedHandle);
        boolean decided =
                decide(
                                Meaning.USER_ID,
                                column ->
                                        column.is(Meaning.USER_ID, Match.API)
                                                && (ids.test(column) || isOnlyPerson(column)))
                        || decide(Meaning.EMAIL, column -> column.is(Meaning.EMAIL, Match.API))
                        || decide(Meaning.HANDLE, column -> column.is(Meaning.HANDLE, Match.API))
                        || decide(
                                Meaning.EMAIL,
                                column ->
                                        column.is(Meaning.EMAIL, Match.NAME)
                                                && column.any(PersonCell::resemblesAddress),
                                column ->
                                        column.name().meaning() == Meaning.EMAIL
                                                && column.hasAddresses(),
                                Column::hasAddresses)
                        || decide(Meaning.HANDLE, column -> column.is(Meaning.HANDLE, Match.NAME))
                        || decide(Meaning.USER_ID, ids)
                        || decide(
                                Meaning.EMAIL, column -> column.any(cell -> cell.indexOf('@') > 0))
                        || decide(
                                Meaning.HANDLE,
                                column -> column.header().isEmpty() && handles.test(column));
        // Under another header, ada may be a name as well as a handle.
        if (!decided && !free(handles).isEmpty()) {
            found.doubt(choices(free(handles), Meaning.HANDLE));
        }
    }

    private boolean isOnlyPerson(Column column) {
        return columns.stream()
                .noneMatch(other ->
                        other.index() != column.index() && other.name().meaning().isPerson());
    }

    private boolean weightByHeader() {
        // In a choir, "Stimme" has cells such as "Sopran 1".
        Predicate<Column> digits =
                column ->
                        column.any(cell ->
                                cell.chars().anyMatch(Character::isDigit)
                                        && (!Character.isLetter(cell.charAt(0))
                                                || NumberCell.isOne(cell)));
        return decide(
                Meaning.WEIGHT,
                column -> column.is(Meaning.WEIGHT, Match.API),
                column ->
                        digits.test(column)
                                && (column.is(Meaning.WEIGHT, Match.NAME) || isUnit(column)));
    }

    private boolean isUnit(Column column) {
        return !Cells.plain(unit).isEmpty()
                && Cells.plain(column.header()).equals(Cells.plain(unit));
    }

    /** The columns of numbers, except for member numbers before the people. */
    private List<Column> amounts() {
        int person = found.person().map(found::index).orElse(0);
        return free(column ->
                column.hasAmounts(unit) && !(column.index() < person && column.countsUp()));
    }

    /** A column "Role" may have the offices of a club instead. */
    private boolean isOfApi(Column roles) {
        return roles.any(cell ->
                RoleCell.read(cell).filter(role -> role != SpaceRole.MEMBER).isPresent())
                || columns.stream().allMatch(column -> column.name().match() == Match.API);
    }

    static boolean hasOnlyRoles(Column column) {
        return !column.cells().isEmpty() && !column.any(cell -> RoleCell.read(cell).isEmpty());
    }

    /** Columns without a known header hold names if the addresses have their words. */
    private void namesByContent(boolean underAnyHeader) {
        if (Stream.of(Meaning.NAME, Meaning.FIRST_NAME, Meaning.LAST_NAME)
                .anyMatch(found::isDecided)) {
            return;
        }
        Set<String> words =
                columns.stream()
                        .filter(column -> found.of(column.index()) == Meaning.EMAIL)
                        .flatMap(column -> column.cells().stream())
                        .flatMap(address -> Cells.words(address.replaceFirst("@.*", "")).stream())
                        .collect(Collectors.toSet());
        List<Column> names = free(column -> column.header().isEmpty() && hasNames(column, words));
        if (names.size() == 1) {
            take(names.getFirst(), Meaning.NAME);
        } else if (names.size() == 2) {
            take(names.getFirst(), Meaning.FIRST_NAME);
            take(names.getLast(), Meaning.LAST_NAME);
        } else if (underAnyHeader && names.isEmpty()) {
            free(column -> column.mostly(cell -> cell.length() > 2) && hasNames(column, words))
                    .stream()
                    .findFirst()
                    .ifPresent(column -> take(column, Meaning.NAME));
        }
    }

    private static boolean hasNames(Column column, Set<String> words) {
        long known =
                column.cells().stream()
                        .filter(cell -> Cells.words(cell).stream().anyMatch(words::contains))
                        .count();
        return known > 0
                && 4 * known >= column.cells().size()
                && !column.any(
                        cell -> cell.chars().anyMatch(c -> c == '@' || Character.isDigit(c)));
    }

    /**
     * Gives the meaning to the column that passes the earliest test.
     *
     * @return whether it is decided or in doubt
     */
    @SafeVarargs
    private boolean decide(Meaning meaning, Predicate<Column>... tests) {
        if (found.isDecided(meaning)) {
            return true;
        }
        for (Predicate<Column> test : tests) {
            List<Column> fitting = free(test);
            if (fitting.size() == 1) {
                take(fitting.getFirst(), meaning);
                return true;
            }
            if (fitting.size() > 1) {
                found.doubt(choices(fitting, meaning));
                return true;
            }
        }
        return false;
    }

    private List<Column> free(Predicate<Column> test) {
        return columns.stream().filter(found::isFree).filter(test).toList();
    }

    private void take(Column column, Meaning meaning) {
        found.set(new ColumnChoice(column.index() + 1, meaning));
    }

    static List<ColumnChoice> choices(List<Column> fitting, Meaning meaning) {
        return fitting.stream()
                .map(column -> new ColumnChoice(column.index() + 1, meaning))
                .toList();
    }
}
