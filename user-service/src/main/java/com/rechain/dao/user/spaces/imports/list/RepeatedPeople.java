package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.DateCell;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Joins the lines of a person who is in a list several times, such as the owner of a flat and a
 * garage.
 */
public final class RepeatedPeople {
    /** How to handle a person's additional lines. */
    @Schema(name = "ListRepeats")
    public enum Handling {
        ADD,
        FIRST,
        REFUSE,
        DIFFERENT
    }

    /** Limits the comparisons when many rows share an email address. */
    private static final int MAX_PER_ADDRESS = 20;

    private static final int GENERATION_IN_YEARS = 15;

    private RepeatedPeople() {}

    static void resolve(PeopleList list, int decimals) {
        List<List<ListLine>> repeated =
                people(list).stream().filter(lines -> lines.size() > 1).toList();
        if (repeated.isEmpty()) {
            return;
        }
        Handling handling =
                Objects.requireNonNullElseGet(list.options().repeated(), () -> ask(list, repeated));
        boolean refuses = handling == Handling.REFUSE && list.readsAddressless();
        for (List<ListLine> lines : repeated) {
            String message = "must not name the same person as " + lines.getFirst().place();
            if (handling == Handling.ADD || handling == Handling.FIRST) {
                join(list, lines, handling == Handling.ADD, decimals);
            }
            for (ListLine line : refuses ? lines.subList(1, lines.size()) : List.<ListLine>of()) {
                list.refuse(line, line.lacksAddress() ? "same-name" : "unique", message);
            }
        }
    }

    /** Groups lines by person. A couple sharing an email stay two people, each with a vote. */
    private static List<List<ListLine>> people(PeopleList list) {
        List<List<ListLine>> people = new ArrayList<>();
        Map<PersonReference, List<List<ListLine>>> byAddress = new HashMap<>();
        Map<String, List<List<ListLine>>> byName = new HashMap<>();
        // Sort lines with an email first: an owner of two lots may have it in only one row.
        List<ListLine> sorted = new ArrayList<>(list.lines());
        sorted.sort(Comparator.comparing(ListLine::lacksAddress));
        for (ListLine line : sorted) {
            var sharing = byAddress.computeIfAbsent(line.person(), _ -> new ArrayList<>());
            var namesakes = byName.computeIfAbsent(line.nameKey(), _ -> new ArrayList<>());
            List<ListLine> samePerson =
                    findLinesOfSamePerson(list, line, line.lacksAddress() ? namesakes : sharing);
            if (samePerson.isEmpty()) {
                Stream.of(people, sharing, namesakes).forEach(all -> all.add(samePerson));
            }
            samePerson.add(line);
        }
        return people;
    }

    private static List<ListLine> findLinesOfSamePerson(
            PeopleList list, ListLine line, List<List<ListLine>> others) {
        return others.stream()
                .limit(list.readsAddressless() ? MAX_PER_ADDRESS : 1)
                .filter(lines -> line.mayBeSamePersonAs(lines.getFirst()))
                .min(Comparator.comparing(lines -> difference(list, line, lines.getFirst())))
                .filter(lines -> isSame(list, line, lines.getFirst()))
                .orElseGet(ArrayList::new);
    }

    private static boolean isSame(PeopleList list, ListLine line, ListLine other) {
        int difference = list.readsAddressless() ? difference(list, line, other) : 0;
        return difference == 0
                || !list.askIfOtherPerson(line, other.row().summary(), difference > 1);
    }

    /** Returns 0 for the same person, 1 if they may differ, and 2 if they probably differ. */
    private static int difference(PeopleList list, ListLine one, ListLine other) {
        if (one.name() == null || other.name() == null) {
            return 0;
        }
        // Dates may be birthdays, or the days on which an owner bought two lots.
        int years = 0;
        for (int i = 0; i < one.row().width(); i++) {
            int between = DateCell.yearsBetween(one.row().cell(i), other.row().cell(i));
            boolean isWeight = list.columns().get(i).meaning() == Meaning.WEIGHT;
            years = Math.max(years, isWeight ? 0 : between);
        }
        boolean differ = Cells.differ(list.number(one), list.number(other));
        if (differ || years >= GENERATION_IN_YEARS || !one.words().equals(other.words())) {
            return 2;
        }
        return years > 0 || !one.nameKey().equals(other.nameKey()) ? 1 : 0;
    }

    private static Handling ask(PeopleList list, List<List<ListLine>> repeated) {
        boolean hasWeights = false;
        boolean areCopies = true;
        boolean mayBePartners = false;
        for (List<ListLine> lines : repeated) {
            hasWeights |= lines.stream().anyMatch(line -> line.amount() != null);
            areCopies &= lines.stream().map(line -> line.row().cells()).distinct().count() == 1;
            // A first row without a readable name may be that of a partner.
            mayBePartners |= lines.getFirst().name() == null && lines.get(1).name() != null;
        }
        Handling ofOnePerson = hasWeights && !areCopies ? Handling.ADD : Handling.FIRST;
        Handling best = mayBePartners && list.readsAddressless() ? Handling.REFUSE : ofOnePerson;
        Handling taken = list.options().guess() ? best : Handling.REFUSE;
        List<Handling> options =
                List.of(Handling.values())
                        .subList(hasWeights ? 0 : 1, list.readsAddressless() ? 4 : 3);
        list.ask(
                ListImportPrompts.repeated(repeated.getFirst().get(1), options)
                        .withAnswers(best, taken));
        return taken;
    }

    private static void join(PeopleList list, List<ListLine> lines, boolean addsUp, int decimals) {
        ListLine first = lines.getFirst();
        Stream<BigDecimal> amounts = lines.stream().map(ListLine::amount).filter(Objects::nonNull);
        Optional<BigDecimal> sum = addsUp ? amounts.reduce(BigDecimal::add) : Optional.empty();
        if (sum.isPresent() && !WeightCells.fits(sum.get(), decimals)) {
            lines.forEach(
                    line -> list.refuse(line, "weight", "must not add up to more than 38 digits"));
            return;
        }
        sum.ifPresent(amount -> list.add(first.with(amount.stripTrailingZeros())));
        String message = (addsUp ? "is added to " : "names the same person as ") + first.place();
        lines.stream()
                .skip(1)
                .forEach(line -> list.skip(line, addsUp ? "added" : "repeated", message, null));
    }
}
