package com.rechain.dao.user.spaces.list;

import com.rechain.dao.user.spaces.list.cell.PersonReference;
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
    /** What becomes of the further lines of a person. */
    @Schema(name = "ListRepeats")
    public enum Handling {
        ADD,
        FIRST,
        REFUSE
    }

    /** Bounds the comparisons for an address that very many rows have. */
    private static final int MAX_PER_ADDRESS = 20;

    private RepeatedPeople() {}

    static void settle(PeopleList list, int decimals) {
        List<List<ListLine>> repeated =
                people(list).stream().filter(lines -> lines.size() > 1).toList();
        if (repeated.isEmpty()) {
            return;
        }
        Handling handling =
                Objects.requireNonNullElseGet(list.options().repeated(), () -> ask(list, repeated));
        if (handling != Handling.REFUSE) {
            repeated.forEach(lines -> join(list, lines, handling == Handling.ADD, decimals));
        }
    }

    /**
     * The lines of each person. A couple with one address are two people, whose votes must not go
     * to one of them.
     */
    private static List<List<ListLine>> people(PeopleList list) {
        int most = list.readsAddressless() ? MAX_PER_ADDRESS : 1;
        List<List<ListLine>> people = new ArrayList<>();
        Map<PersonReference, List<List<ListLine>>> byAddress = new HashMap<>();
        Map<String, List<ListLine>> byName = new HashMap<>();
        // An owner of two lots may have the address in only one row, which must come first.
        for (ListLine line :
                list.lines().stream()
                        .sorted(Comparator.comparing(ListLine::lacksAddress))
                        .toList()) {
            List<List<ListLine>> sharing =
                    byAddress.computeIfAbsent(line.person(), _ -> new ArrayList<>());
            List<ListLine> own =
                    line.lacksAddress()
                            ? byName.get(line.nameKey())
                            : sharing.stream()
                                    .limit(most)
                                    .filter(lines -> line.mayBe(lines.getFirst()))
                                    .findFirst()
                                    .orElse(null);
            if (own == null) {
                own = new ArrayList<>();
                people.add(own);
                sharing.add(own);
                byName.putIfAbsent(line.nameKey(), own);
            }
            own.add(line);
        }
        return people;
    }

    private static Handling ask(PeopleList list, List<List<ListLine>> repeated) {
        boolean hasWeights =
                repeated.stream().flatMap(List::stream).anyMatch(line -> line.amount() != null);
        boolean areCopies =
                repeated.stream()
                        .allMatch(lines ->
                                lines.stream().map(line -> line.row().cells()).distinct().count()
                                        == 1);
        // A first row without a readable name may be that of a partner.
        boolean mayBePartners =
                list.readsAddressless()
                        && repeated.stream()
                                .anyMatch(lines ->
                                        lines.getFirst().name() == null
                                                && lines.get(1).name() != null);
        Handling ofOnePerson = hasWeights && !areCopies ? Handling.ADD : Handling.FIRST;
        Handling best = mayBePartners ? Handling.REFUSE : ofOnePerson;
        Handling taken = list.options().guess() ? best : Handling.REFUSE;
        list.ask(
                Questions.repeated(
                                repeated.getFirst().get(1),
                                Stream.of(Handling.values())
                                        .filter(way -> hasWeights || way != Handling.ADD)
                                        .toList())
                        .choosing(best, taken));
        return taken;
    }

    private static void join(PeopleList list, List<ListLine> lines, boolean addsUp, int decimals) {
        ListLine first = lines.getFirst();
        Optional<BigDecimal> sum =
                lines.stream()
                        .map(ListLine::amount)
                        .filter(Objects::nonNull)
                        .reduce(BigDecimal::add)
                        .filter(_ -> addsUp);
        if (sum.isPresent() && !WeightCells.fits(sum.get(), decimals)) {
            lines.forEach(
                    line -> list.refuse(line, "weight", "must not add up to more than 38 digits"));
            return;
        }
        sum.ifPresent(amount -> list.add(first.with(amount.stripTrailingZeros())));
        lines.stream()
                .skip(1)
                .forEach(line ->
                        list.skip(
                                line,
                                addsUp ? "added" : "repeated",
                                (addsUp ? "is added to " : "names the same person as ")
                                        + first.place(),
                                null));
    }
}
