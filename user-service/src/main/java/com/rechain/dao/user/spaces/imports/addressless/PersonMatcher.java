package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Decides whether a row of an uploaded member list is an existing member or invitee. */
final class PersonMatcher {
    /** The minimum {@link #score} of a line that has the person's member number or name. */
    static final int SAME_NUMBER_SCORE = 200;

    private final PeopleList list;
    private final Map<UUID, MemberDetails> details;
    private final Set<Map.Entry<Integer, UUID>> denied = new HashSet<>();

    PersonMatcher(PeopleList list, Map<UUID, MemberDetails> details) {
        this.list = list;
        this.details = details;
    }

    PeopleList list() {
        return list;
    }

    /** The normalized member number; empty if there is none. */
    String number(ListLine line) {
        return list.number(line);
    }

    String number(KnownPerson person) {
        return Cells.numberKey(
                Objects.toString(
                        details.getOrDefault(person.id(), MemberDetails.NONE).number(), ""));
    }

    boolean hasSameNumber(ListLine line, KnownPerson person) {
        return !number(line).isEmpty() && number(line).equals(number(person));
    }

    boolean hasOtherNumber(ListLine line, KnownPerson person) {
        return Cells.differ(number(line), number(person));
    }

    boolean hasSameName(ListLine line, KnownPerson person) {
        return line.nameKey().equals(Cells.nameKey(person.name())) && !hasOtherNumber(line, person);
    }

    long commonWords(ListLine line, KnownPerson person) {
        return words(line).stream().filter(Cells.nameWords(person.name())::contains).count();
    }

    /** Scores how well a line matches a person. Higher is better. */
    long score(ListLine line, KnownPerson person) {
        return (hasSameName(line, person) ? 2 * SAME_NUMBER_SCORE : 0)
                + (hasSameNumber(line, person) ? SAME_NUMBER_SCORE : 0)
                + (words(line).equals(Cells.nameWords(person.name())) ? SAME_NUMBER_SCORE / 2 : 0)
                + commonWords(line, person);
    }

    /** Whether the line is the person known to own its email address. May ask the uploader. */
    boolean isAddressOwner(ListLine line, KnownPerson owner) {
        List<String> listed = words(line);
        List<String> known = Cells.nameWords(owner.name());
        if (listed.isEmpty() || known.isEmpty() || hasSameName(line, owner)) {
            return true;
        }
        boolean isShortForm = isWithin(listed, known) || isWithin(known, listed);
        if (isShortForm && Math.min(listed.size(), known.size()) == 1) {
            return true;
        }
        // An account may have a nickname, and a family name may change.
        List<String> address = Cells.nameWords(line.text().replaceFirst("@.*", ""));
        boolean isLikely =
                isShortForm
                        || (address.contains(listed.getFirst())
                                && !address.contains(known.getFirst()))
                        || (hasSameNumber(line, owner)
                                && listed.getFirst().equals(known.getFirst()));
        return confirmSamePerson(line, owner, isLikely);
    }

    /** Asks the uploader whether the line is this person, and records a "no". */
    boolean confirmSamePerson(ListLine line, KnownPerson person, boolean isLikely) {
        boolean hasOtherNumber = hasOtherNumber(line, person);
        String label = hasOtherNumber ? number(person) + " | " + person.name() : person.name();
        if (list.askIfOtherPerson(line, label, hasOtherNumber || !isLikely)) {
            denied.add(Map.entry(line.row().index(), person.id()));
        }
        return !isDenied(line, person);
    }

    /** Whether the line was ruled to be a different person. */
    boolean isDenied(ListLine line, KnownPerson person) {
        return denied.contains(Map.entry(line.row().index(), person.id()));
    }

    private static boolean isWithin(List<String> some, List<String> all) {
        return some.stream()
                .allMatch(word ->
                        all.stream()
                                .anyMatch(other ->
                                        word.length() == 1
                                                ? other.startsWith(word)
                                                : other.equals(word)));
    }

    private static List<String> words(ListLine line) {
        return Cells.nameWords(Objects.toString(line.name(), ""));
    }
}
