package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns of an uploaded list that {@link ColumnGuess} may have misjudged, so that the
 * uploader can be asked, and suggests the best answers.
 */
public final class AmbiguousColumns {
    /** An uncertain column. {@code taken} applies without an answer; if null, one is required. */
    public record Doubt(
            List<ColumnChoice> choices, ColumnChoice suggested, @Nullable ColumnChoice taken) {}

    private static final Comparator<Column> BY_RELEVANCE =
            Comparator.comparing((Column column) ->
                            !column.isHidden() && !ListKeywords.OLD.isIn(column.caption()))
                    .thenComparing(column -> column.cells().size())
                    .thenComparing(column -> ListKeywords.NEW.isIn(column.caption()));

    private final List<Column> columns;
    private final ColumnMeanings found;
    private final ColumnMeanings chosen = new ColumnMeanings();

    public AmbiguousColumns(
            List<Column> columns, ColumnMeanings found, List<ColumnChoice> choices) {
        this.columns = columns;
        this.found = found;
        choices.forEach(chosen::set);
    }

    /** Finds the doubts about all meanings that the uploader has not chosen. */
    public List<Doubt> find(Table table, boolean needsWeights) {
        List<Doubt> doubts = new ArrayList<>();
        for (List<ColumnChoice> open : found.doubts()) {
            if (open.getFirst().meaning() != Meaning.WEIGHT) {
                Comparator<ColumnChoice> byUse =
                        Comparator.comparing(one -> columns.get(one.number() - 1), BY_RELEVANCE);
                doubts.add(new Doubt(open, Collections.max(open, byUse), null));
            }
        }
        addresses().ifPresent(doubts::add);
        boolean isOneVoteEach = !needsWeights && saysOneVoteEach(table);
        found.person()
                .filter(_ -> !chosen.isDecided(Meaning.WEIGHT))
                .flatMap(personMeaning ->
                        weights(numbers(table, personMeaning), needsWeights, isOneVoteEach))
                .ifPresent(doubts::add);
        roles().ifPresent(doubts::add);
        return doubts;
    }

    private Optional<Doubt> addresses() {
        int taken = found.index(Meaning.EMAIL);
        if (taken < 0 || chosen.isDecided(Meaning.EMAIL)) {
            return Optional.empty();
        }
        List<Column> all = new ArrayList<>(List.of(columns.get(taken)));
        columns.stream()
                .filter(column -> found.isFree(column) && !column.isHidden())
                .filter(column -> column.hasAddresses() && !isFurtherAddress(column))
                .forEach(all::add);
        ColumnChoice best = choice(Collections.max(all, BY_RELEVANCE).index(), Meaning.EMAIL);
        List<ColumnChoice> choices = ColumnGuess.choices(all, Meaning.EMAIL);
        return Optional.of(new Doubt(choices, best, choices.getFirst()))
                .filter(_ -> all.size() > 1);
    }

    /** Whether this is a person's second email. "Email 2" beside "Name 2" is another person. */
    private boolean isFurtherAddress(Column addresses) {
        String number = addresses.header().replaceAll("\\D", "");
        Stream<Column> alike = columns.stream().filter(other -> other.header().endsWith(number));
        return number.matches("[2-9]")
                && alike.noneMatch(other -> other.mostly(cell -> cell.matches("[^@\\d]+")));
    }

    private Optional<Doubt> roles() {
        int taken = found.index(Meaning.ROLE);
        if (taken < 0
                || chosen.isDecided(Meaning.ROLE)
                || columns.get(taken).cells().isEmpty()
                || (ColumnGuess.hasOnlyRoles(columns.get(taken))
                        && !columns.get(taken).isHidden())) {
            return Optional.empty();
        }
        List<ColumnChoice> choices = List.of(choice(taken, Meaning.ROLE), choice(-1, Meaning.ROLE));
        return Optional.of(new Doubt(choices, choices.getLast(), choices.getFirst()));
    }

    private List<NumberColumn> numbers(Table table, Meaning personMeaning) {
        int person = found.index(personMeaning);
        Predicate<String> isPerson =
                cell -> personMeaning == Meaning.EMAIL ? cell.contains("@") : !cell.isEmpty();
        List<Row> body = table.body();
        List<Row> people = body.stream().filter(row -> isPerson.test(row.cell(person))).toList();
        return columns.stream()
                .filter(column -> chosen.isFree(column) && column.index() != person)
                .map(column -> NumberColumn.of(column, people.isEmpty() ? body : people, body))
                .filter(one ->
                        isTaken(one)
                                || isOpen(one)
                                || one.column().isLookedUp()
                                || one.mayBeWeights())
                .toList();
    }

    private Optional<Doubt> weights(
            List<NumberColumn> numbers, boolean needsWeights, boolean isOneVoteEach) {
        boolean isOpen =
                numbers.stream().anyMatch(this::isOpen)
                        || (needsWeights && found.index(Meaning.WEIGHT) < 0);
        if (numbers.isEmpty() || (!isOpen && !isOneVoteEach && isCertain(numbers, needsWeights))) {
            return Optional.empty();
        }
        NumberColumn best =
                Collections.max(
                        numbers,
                        Comparator.comparing(this::score)
                                .thenComparing(NumberColumn::year)
                                .thenComparing(NumberColumn::positiveCount)
                                .thenComparing(this::isTaken));
        List<Column> offered = numbers.stream().map(NumberColumn::column).toList();
        List<ColumnChoice> choices = new ArrayList<>(ColumnGuess.choices(offered, Meaning.WEIGHT));
        if (!needsWeights) {
            choices.add(choice(-1, Meaning.WEIGHT));
        }
        boolean isLikely = needsWeights || (score(best) > 0 && !isOneVoteEach);
        ColumnChoice suggested = choice(isLikely ? best.column().index() : -1, Meaning.WEIGHT);
        ColumnChoice taken = choice(found.index(Meaning.WEIGHT), Meaning.WEIGHT);
        return Optional.of(new Doubt(choices, suggested, isOpen ? null : taken));
    }

    private static boolean saysOneVoteEach(Table table) {
        return table.above().stream().flatMap(Row::filled).anyMatch(ListKeywords.ONE_EACH::isIn);
    }

    private int score(NumberColumn one) {
        if (one.mayBeBodyWeights()
                && columns.stream().anyMatch(column -> ListKeywords.BODY.isIn(column.caption()))) {
            return -1;
        }
        // A column may have been chosen because its header is the space's weight unit.
        return one.score() == 0 && isTaken(one) ? 2 : one.score();
    }

    /** True if the header names weights, nothing is suspicious and no other column competes. */
    private boolean isCertain(List<NumberColumn> numbers, boolean needsWeights) {
        NumberColumn taken = numbers.stream().filter(this::isTaken).findFirst().orElse(null);
        if (taken == null || taken.isSuspect()) {
            return false;
        }
        boolean isMeant =
                needsWeights || taken.cells().isEmpty() || Column.haveOnlyApiHeaders(columns);
        Predicate<NumberColumn> isRival =
                one -> one.score() >= 0 || ListKeywords.VOTES.isIn(one.column().caption());
        return (isMeant || !(taken.mayBeBodyWeights() || taken.mayBeChoirParts()))
                && numbers.stream().filter(one -> !isTaken(one)).noneMatch(isRival);
    }

    private boolean isTaken(NumberColumn one) {
        return found.of(one.column().index()) == Meaning.WEIGHT;
    }

    private boolean isOpen(NumberColumn one) {
        return found.doubts().stream()
                .anyMatch(open -> open.contains(choice(one.column().index(), Meaning.WEIGHT)));
    }

    private static ColumnChoice choice(int index, Meaning meaning) {
        return new ColumnChoice(index + 1, meaning);
    }
}
