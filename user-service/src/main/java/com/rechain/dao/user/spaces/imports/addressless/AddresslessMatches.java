package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the lines of an uploaded member list that name people without their own email address, and
 * matches them to existing members. An email address stays with the person who already has it in
 * the space, even if that person is not in the list.
 */
final class AddresslessMatches {
    private static final int MAX_NAMESAKES = 20;

    private final PersonMatcher likeness;
    private final Map<ListLine, KnownPerson> known = new IdentityHashMap<>();
    private final List<ListLine> unknown = new ArrayList<>();

    /** The members without an email address who match no line. */
    private final Set<KnownPerson> unmatched = new LinkedHashSet<>();

    /** The members and invitees with an email address who match no line. */
    private final List<KnownPerson> absent;

    /** {@code others} are the members and invitees with an address of their own. */
    AddresslessMatches(
            PersonMatcher likeness, List<KnownPerson> addressless, List<KnownPerson> others) {
        this.likeness = likeness;
        addressless.stream()
                .sorted(
                        Comparator.comparing(KnownPerson::isCurrent)
                                .reversed()
                                .thenComparing(KnownPerson::id))
                .forEach(unmatched::add);
        Map<String, List<KnownPerson>> owners = index(others, KnownPerson::mailbox);
        Map<String, List<KnownPerson>> sharers = index(addressless, KnownPerson::mailbox);
        Map<UUID, ListLine> lineByPerson = new HashMap<>();
        index(
                        likeness.list().lines().stream()
                                .filter(line -> line.person().kind() == PersonReference.Kind.EMAIL)
                                .toList(),
                        AddresslessMatches::mailbox)
                .forEach((mailbox, lines) -> {
                    List<KnownPerson> own = owners.getOrDefault(mailbox, List.of());
                    Optional<ListLine> ownerLine =
                            mailbox.isEmpty()
                                    ? Optional.empty()
                                    : lineOwningEmail(
                                            lines, own, sharers.getOrDefault(mailbox, List.of()));
                    ownerLine.ifPresent(
                            line -> own.forEach(person -> lineByPerson.put(person.id(), line)));
                    lines.stream()
                            .filter(line -> !ownerLine.equals(Optional.of(line)))
                            .forEach(unknown::add);
                });
        // An invitee checked in at a meeting is addressless, but still matches by email.
        addressless.stream()
                .filter(person -> lineByPerson.containsKey(person.id()))
                .forEach(person ->
                        recordMatch(Objects.requireNonNull(lineByPerson.get(person.id())), person));
        unknown.sort(Comparator.comparingInt(line -> line.row().index()));
        matchAll();
        known.forEach((line, person) -> lineByPerson.put(person.id(), line));
        absent = others.stream().filter(person -> !lineByPerson.containsKey(person.id())).toList();
    }

    /** The current or former addressless member who matches the line. */
    Optional<KnownPerson> known(ListLine line) {
        return Optional.ofNullable(known.get(line));
    }

    /** The lines without their own email address that match no addressless member. */
    List<ListLine> unknown() {
        return unknown;
    }

    /** The current addressless members who match no line. */
    List<KnownPerson> unmatched() {
        return unmatched.stream().filter(KnownPerson::isCurrent).toList();
    }

    List<KnownPerson> absent() {
        return absent;
    }

    /** Picks the line that owns an email address: the known owner's, else the first new one. */
    private Optional<ListLine> lineOwningEmail(
            List<ListLine> lines, List<KnownPerson> owners, List<KnownPerson> sharers) {
        ListLine first = lines.getFirst();
        // Fast path: most rows of a long list match exactly.
        if (lines.size() == 1
                && sharers.isEmpty()
                && owners.stream().anyMatch(person -> isSpelledAlike(first, person))) {
            return Optional.of(first);
        }
        return lines.stream()
                .filter(line ->
                        bestScore(line, sharers) < PersonMatcher.SAME_NUMBER_SCORE
                                || bestScore(line, owners) >= bestScore(line, sharers))
                .max(Comparator.comparingLong(line -> bestScore(line, owners)))
                .filter(line ->
                        owners.stream()
                                .max(
                                        Comparator.comparingLong((KnownPerson person) ->
                                                        likeness.score(line, person))
                                                .thenComparing(person -> !person.name().isEmpty()))
                                .map(person -> likeness.isAddressOwner(line, person))
                                .orElse(true));
    }

    private long bestScore(ListLine line, List<KnownPerson> people) {
        return people.stream().mapToLong(person -> likeness.score(line, person)).max().orElse(0);
    }

    /** Matches by the strongest evidence first. A line's shared email may differ or be missing. */
    private void matchAll() {
        BiPredicate<ListLine, KnownPerson> hasMailbox =
                (line, person) -> person.mailbox().equals(mailbox(line));
        Stream.<BiPredicate<ListLine, KnownPerson>>of(
                        likeness::hasSameNumber,
                        hasMailbox.and(this::isSpelledAlike),
                        hasMailbox.and(likeness::hasSameName),
                        this::isSpelledAlike,
                        likeness::hasSameName)
                .forEach(this::matchByName);
        match(
                likeness::number,
                likeness::number,
                (line, person) ->
                        likeness.confirmSamePerson(
                                line, person, likeness.commonWords(line, person) > 0));
        matchByName((line, person) -> likeness.confirmSamePerson(line, person, false));
    }

    private boolean isSpelledAlike(ListLine line, KnownPerson person) {
        return person.name().equalsIgnoreCase(line.name())
                && !likeness.hasOtherNumber(line, person);
    }

    private void matchByName(BiPredicate<ListLine, KnownPerson> fits) {
        match(ListLine::nameKey, person -> Cells.nameKey(person.name()), fits);
    }

    private void match(
            Function<ListLine, String> ofLine,
            Function<KnownPerson, String> ofPerson,
            BiPredicate<ListLine, KnownPerson> fits) {
        Map<String, List<KnownPerson>> candidates =
                unknown.isEmpty() ? Map.of() : index(unmatched, ofPerson);
        for (ListLine line : unknown) {
            String key = ofLine.apply(line);
            candidates.getOrDefault(key, List.of()).stream()
                    .filter(person -> !key.isEmpty() && unmatched.contains(person))
                    .limit(MAX_NAMESAKES)
                    .filter(person -> fits.test(line, person))
                    .findFirst()
                    .ifPresent(person -> recordMatch(line, person));
        }
        unknown.removeIf(known::containsKey);
    }

    private void recordMatch(ListLine line, KnownPerson person) {
        known.put(line, person);
        unmatched.remove(person);
    }

    static <T> Map<String, List<T>> index(Collection<T> all, Function<T, String> key) {
        return all.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    static String mailbox(ListLine line) {
        return KnownPerson.mailbox(line.text());
    }
}
