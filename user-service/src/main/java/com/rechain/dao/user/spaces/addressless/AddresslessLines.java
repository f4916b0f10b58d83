package com.rechain.dao.user.spaces.addressless;

import com.rechain.dao.user.spaces.list.ListLine;
import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.PersonReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tells which lines of a list stand for people without an address of their own, and which of them
 * the space knows. People are matched by name, so the order of the rows does not matter.
 */
public final class AddresslessLines {

    private final Map<ListLine, KnownPerson> known = new IdentityHashMap<>();
    private final Map<String, List<KnownPerson>> unmatched;
    private final List<ListLine> unknown = new ArrayList<>();

    /** {@code others} are the members and invitees with an address of their own. */
    AddresslessLines(
            List<ListLine> lines, List<KnownPerson> addressless, List<KnownPerson> others) {
        unmatched =
                addressless.stream()
                        .sorted(Comparator.comparing(KnownPerson::isCurrent).reversed())
                        .collect(
                                Collectors.groupingBy(
                                        person -> Cells.nameKey(person.name()),
                                        Collectors.toCollection(ArrayList::new)));
        Map<String, List<KnownPerson>> holders =
                others.stream().collect(Collectors.groupingBy(KnownPerson::mailbox));
        byMailbox(lines)
                .forEach((mailbox, sharing) -> {
                    sharing.forEach(
                            line -> match(line, person -> person.mailbox().equals(mailbox)));
                    unknown.addAll(
                            mailbox.isEmpty()
                                    ? sharing
                                    : partners(sharing, holders.getOrDefault(mailbox, List.of())));
                });
        unknown.sort(Comparator.comparingInt(line -> line.row().index()));
        // The list may have another shared address than the space, or none.
        unknown.forEach(line -> match(line, _ -> true));
        unknown.removeIf(known::containsKey);
    }

    /** Whether a line has no address, or the same as another line. */
    public static boolean areAmong(List<ListLine> lines) {
        return byMailbox(lines).entrySet().stream()
                .anyMatch(group -> group.getKey().isEmpty() || group.getValue().size() > 1);
    }

    /** The present or former member without an address whom the line names. */
    Optional<KnownPerson> known(ListLine line) {
        return Optional.ofNullable(known.get(line));
    }

    /** The lines without an address of their own that name no such member. */
    List<ListLine> unknown() {
        return unknown;
    }

    /**
     * Whether a present member without an address has this line's name, and no line of their own.
     */
    boolean hasUnmatchedNamesake(ListLine line) {
        return unmatched.getOrDefault(line.nameKey(), List.of()).stream()
                .anyMatch(KnownPerson::isCurrent);
    }

    private static Map<String, List<ListLine>> byMailbox(List<ListLine> lines) {
        return lines.stream()
                .filter(line -> line.person().kind() == PersonReference.Kind.EMAIL)
                .collect(Collectors.groupingBy(line -> KnownPerson.mailbox(line.text())));
    }

    private void match(ListLine line, Predicate<KnownPerson> fits) {
        List<KnownPerson> namesakes = unmatched.get(line.nameKey());
        if (namesakes != null && !known.containsKey(line)) {
            namesakes.stream()
                    .filter(fits)
                    .findFirst()
                    .ifPresent(person -> {
                        known.put(line, person);
                        namesakes.remove(person);
                    });
        }
    }

    /**
     * The lines of one address, without those of its holder: the person whom the space knows by it,
     * or else the first.
     */
    private List<ListLine> partners(List<ListLine> sharing, List<KnownPerson> holders) {
        Set<String> words =
                holders.stream()
                        .flatMap(person -> Cells.words(person.name()).stream())
                        .collect(Collectors.toSet());
        ListLine holder =
                Collections.max(
                        sharing,
                        Comparator.comparingLong((ListLine line) ->
                                        Cells.words(line.nameKey()).stream()
                                                .filter(words::contains)
                                                .count())
                                .thenComparing(line -> !known.containsKey(line))
                                .thenComparingInt(line -> -line.row().index()));
        return sharing.stream().filter(line -> !line.mayBe(holder)).toList();
    }
}
