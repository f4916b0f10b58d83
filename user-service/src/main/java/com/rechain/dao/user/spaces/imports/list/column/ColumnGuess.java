package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName.Match;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.cell.RoleCell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Guesses what each column of an uploaded member list holds. The uploader's choice comes first,
 * then the header, then the content. If two columns fit equally well, it records a doubt, which
 * becomes a question to the uploader.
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

    /** Finds the person and weight columns, and optionally the name columns. */
    public ColumnMeanings forWeights(boolean withNames) {
        findPersonColumn();
        if (withNames) {
            findNameColumns(true);
        }
        if (!assignWeightByHeader() && found.doubts().isEmpty()) {
            List<Column> amounts = amounts();
            if (amounts.size() == 1 && amounts.getFirst().header().isEmpty()) {
                assign(amounts.getFirst(), Meaning.WEIGHT);
            } else if (!amounts.isEmpty()) {
                found.addDoubt(choices(amounts, Meaning.WEIGHT));
            }
        }
        return found;
    }

    /** Finds the person column and all optional columns of an invitation. */
    public ColumnMeanings forInvitations(boolean guessesNames) {
        findPersonColumn();
        boolean hasHeader = columns.stream().anyMatch(column -> !column.header().isEmpty());
        // If a header does not mention weights, its numbers are fees, years or the like.
        List<Column> likely =
                amounts().stream()
                        .filter(named(Meaning.WEIGHT, Match.WORD).or(_ -> !hasHeader))
                        .toList();
        if (!assignWeightByHeader() && found.doubts().isEmpty() && !likely.isEmpty()) {
            List<ColumnChoice> choices = new ArrayList<>(choices(likely, Meaning.WEIGHT));
            choices.add(new ColumnChoice(0, Meaning.WEIGHT));
            found.addDoubt(choices);
        }
        Predicate<Column> mayHaveRoles =
                column -> column.name().meaning() == Meaning.ROLE || !hasHeader;
        Predicate<Column> isDocumented = named(Meaning.ROLE, Match.API).and(this::holdsSpaceRoles);
        decide(Meaning.ROLE, isDocumented, mayHaveRoles.and(ColumnGuess::hasOnlyRoles));
        Predicate<Column> isMessageOfApi = named(Meaning.MESSAGE, Match.API);
        decide(Meaning.MESSAGE, isMessageOfApi, named(Meaning.MESSAGE, Match.NAME));
        findNameColumns(guessesNames);
        return found;
    }

    /** Finds the member number among the remaining columns, and optionally the postal address. */
    public void findRegisterColumns(boolean withAddress) {
        assignFirstMatch(Meaning.MEMBER_NUMBER, Column::hasMemberNumbers);
        if (withAddress) {
            assignFirstMatch(
                    Meaning.HOUSE_NUMBER,
                    one -> one.isPostal(ListKeywords.HOUSE_NUMBER) && one.isShort());
            assignFirstMatch(
                    Meaning.TOWN,
                    one -> one.isPostal(ListKeywords.TOWN) && !one.mostly(Cells::hasDigit));
            Predicate<Column> isCountry = one -> ListKeywords.COUNTRY.isIn(one.header());
            assignFirstMatch(Meaning.COUNTRY, isCountry.and(one -> !one.any(Cells::hasDigit)));
            assignFirstMatch(Meaning.STREET, one -> one.isPostal(ListKeywords.STREET));
            assignFirstMatch(Meaning.POSTCODE, one -> one.isPostal(ListKeywords.POSTCODE));
            Predicate<Column> followsStreet = one -> found.of(one.index() - 1) == Meaning.STREET;
            assignFirstMatch(Meaning.HOUSE_NUMBER, followsStreet.and(Column::isBareNumber));
        }
    }

    private void assignFirstMatch(Meaning meaning, Predicate<Column> test) {
        if (!found.isDecided(meaning)) {
            unassigned(test).stream().findFirst().ifPresent(column -> assign(column, meaning));
        }
    }

    private void findNameColumns(boolean guessesNames) {
        // Only email lists need a name and language; accounts have their own.
        if (found.index(Meaning.EMAIL) >= 0) {
            Stream.of(Meaning.FIRST_NAME, Meaning.LAST_NAME, Meaning.NAME, Meaning.LANGUAGE)
                    .forEach(meaning ->
                            assignFirstMatch(
                                    meaning, column -> column.name().meaning() == meaning));
            assignNamesByContent(guessesNames);
        }
    }

    private void findPersonColumn() {
        Predicate<Column> ids = column -> column.mostly(PersonCell::isId);
        Predicate<Column> handles = column -> column.mostly(PersonCell::isTypedHandle);
        Predicate<Column> isEmail = column -> column.name().meaning() == Meaning.EMAIL;
        Predicate<Column> resemblesEmails = column -> column.any(PersonCell::resemblesAddress);
        Predicate<Column> idsOfApi =
                named(Meaning.USER_ID, Match.API).and(ids.or(this::isOnlyPerson));
        boolean decided =
                decide(Meaning.USER_ID, idsOfApi)
                        || decide(Meaning.EMAIL, named(Meaning.EMAIL, Match.API))
                        || decide(Meaning.HANDLE, named(Meaning.HANDLE, Match.API))
                        || decide(
                                Meaning.EMAIL,
                                named(Meaning.EMAIL, Match.NAME).and(resemblesEmails))
                        || decide(Meaning.EMAIL, isEmail.and(Column::hasAddresses))
                        || decide(Meaning.EMAIL, Column::hasAddresses)
                        || decide(Meaning.HANDLE, named(Meaning.HANDLE, Match.NAME))
                        || decide(Meaning.USER_ID, ids)
                        || decide(Meaning.EMAIL, one -> one.any(cell -> cell.indexOf('@') > 0))
                        || decide(Meaning.HANDLE, handles.and(column -> column.header().isEmpty()));
        // Under an unknown header, "ada" may be a name or a handle, so ask.
        if (!decided && !unassigned(handles).isEmpty()) {
            found.addDoubt(choices(unassigned(handles), Meaning.HANDLE));
        }
    }

    private boolean isOnlyPerson(Column column) {
        return columns.stream()
                .noneMatch(one -> one.index() != column.index() && one.name().meaning().isPerson());
    }

    private boolean assignWeightByHeader() {
        // In a choir, "Stimme" has cells such as "Sopran 1".
        Predicate<String> isWord =
                cell -> Character.isLetter(cell.charAt(0)) && !NumberCell.isNumber(cell);
        Predicate<String> isAmount = cell -> Cells.hasDigit(cell) && !isWord.test(cell);
        Predicate<Column> byName =
                named(Meaning.WEIGHT, Match.NAME).or(this::isUnit).and(one -> one.any(isAmount));
        return decide(Meaning.WEIGHT, named(Meaning.WEIGHT, Match.API), byName);
    }

    private static Predicate<Column> named(Meaning meaning, Match match) {
        return column -> column.name().equals(new ColumnName(meaning, match));
    }

    private boolean isUnit(Column column) {
        return !Cells.normalize(unit).isEmpty()
                && Cells.normalize(column.header()).equals(Cells.normalize(unit));
    }

    /** The numeric columns, except running numbers to the left of the person column. */
    private List<Column> amounts() {
        int person = found.person().map(found::index).orElse(0);
        return unassigned(column ->
                column.hasAmounts(unit) && !(column.index() < person && column.countsUp()));
    }

    /** Whether "Role" holds space roles. It may hold a club's offices instead. */
    private boolean holdsSpaceRoles(Column roles) {
        Stream<SpaceRole> read =
                roles.cells().stream().flatMap(cell -> RoleCell.read(cell).stream());
        return read.anyMatch(role -> role != SpaceRole.MEMBER)
                || Column.haveOnlyApiHeaders(columns);
    }

    static boolean hasOnlyRoles(Column column) {
        return !column.cells().isEmpty() && !column.any(cell -> RoleCell.read(cell).isEmpty());
    }

    /** Treats columns as names if their words also occur in the email addresses. */
    private void assignNamesByContent(boolean underAnyHeader) {
        if (Stream.of(Meaning.values()).filter(Meaning::isName).anyMatch(found::isDecided)) {
            return;
        }
        Set<String> words = new HashSet<>();
        for (String address : columns.get(found.index(Meaning.EMAIL)).cells()) {
            words.addAll(Cells.words(address.replaceFirst("@.*", "")));
        }
        List<Column> names =
                words.isEmpty()
                        ? namesByForm()
                        : unassigned(
                                column -> column.header().isEmpty() && hasNames(column, words));
        if (names.size() == 1) {
            assign(names.getFirst(), Meaning.NAME);
        } else if (names.size() == 2) {
            assign(names.getFirst(), Meaning.FIRST_NAME);
            assign(names.getLast(), Meaning.LAST_NAME);
        } else if (underAnyHeader && names.isEmpty()) {
            assignFirstMatch(
                    Meaning.NAME,
                    one -> one.mostly(cell -> cell.length() > 2) && hasNames(one, words));
        }
    }

    /** The column with the most full names, or else the first two with words. */
    private List<Column> namesByForm() {
        List<Column> words =
                unassigned(column -> column.mostly(cell -> cell.matches("\\p{L}\\D+")));
        return unassigned(column -> column.mostly(PersonCell::isName)).stream()
                .max(Comparator.comparing(column -> Set.copyOf(column.cells()).size()))
                .map(List::of)
                .orElse(words.subList(0, Math.min(2, words.size())));
    }

    private static boolean hasNames(Column column, Set<String> words) {
        long known =
                column.cells().stream()
                        .filter(cell -> Cells.words(cell).stream().anyMatch(words::contains))
                        .count();
        return known > 0
                && 4 * known >= column.cells().size()
                && !column.any(cell -> cell.contains("@") || Cells.hasDigit(cell));
    }

    /**
     * Assigns the meaning to the column that passes the earliest test.
     *
     * @return true if the meaning is now decided or recorded as a doubt
     */
    @SafeVarargs
    private boolean decide(Meaning meaning, Predicate<Column>... tests) {
        if (found.isDecided(meaning)) {
            return true;
        }
        for (Predicate<Column> test : tests) {
            List<Column> fitting = unassigned(test);
            if (fitting.size() == 1) {
                assign(fitting.getFirst(), meaning);
                return true;
            }
            if (fitting.size() > 1) {
                found.addDoubt(choices(fitting, meaning));
                return true;
            }
        }
        return false;
    }

    private List<Column> unassigned(Predicate<Column> test) {
        return columns.stream().filter(found::isFree).filter(test).toList();
    }

    private void assign(Column column, Meaning meaning) {
        found.set(new ColumnChoice(column.index() + 1, meaning));
    }

    static List<ColumnChoice> choices(List<Column> fitting, Meaning meaning) {
        return fitting.stream()
                .map(column -> new ColumnChoice(column.index() + 1, meaning))
                .toList();
    }
}
