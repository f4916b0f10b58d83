package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Separates the people without their own email address from an invitation list, both new people and
 * existing members. It skips anyone who could end up with a second vote.
 */
public final class ListedAddresslessPeople {
    /** Each new member takes about twenty SQL statements under the roster lock. */
    static final int MAX_NEW_MEMBERS = 500;

    private final PeopleList list;
    private final PersonMatcher likeness;
    private final SimilarNames unmatched;
    private final Map<String, List<KnownPerson>> byNumber;
    private final Map<String, Integer> memberCountByMailbox = new HashMap<>();
    private final List<ListLine> newcomers = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    /**
     * The line of an existing member without an email address.
     *
     * @param newName the line's name if it differs and the member number matches; otherwise null
     */
    public record Member(ListLine line, UUID id, @Nullable String newName) {}

    ListedAddresslessPeople(
            PersonMatcher likeness, List<KnownPerson> addressless, List<KnownPerson> others) {
        this.likeness = likeness;
        list = likeness.list();
        AddresslessMatches matches = new AddresslessMatches(likeness, addressless, others);
        unmatched = new SimilarNames(matches.unmatched());
        byNumber = AddresslessMatches.index(matches.absent(), likeness::number);
        matches.unmatched()
                .forEach(person ->
                        byNumber.computeIfAbsent(likeness.number(person), _ -> new ArrayList<>())
                                .add(person));
        byNumber.remove("");
        addressless.stream()
                .filter(KnownPerson::isCurrent)
                .forEach(person -> memberCountByMailbox.merge(person.mailbox(), 1, Integer::sum));
        Map<String, List<ListLine>> seen = new HashMap<>();
        matches.unknown().forEach(list::takeOut);
        for (ListLine line : list.lines()) {
            matches.known(line).ifPresent(person -> takeKnownMember(line, person));
            seen.computeIfAbsent(line.nameKey(), _ -> new ArrayList<>()).add(line);
        }
        SimilarNames absent =
                new SimilarNames(matches.unknown().isEmpty() ? List.of() : matches.absent());
        for (ListLine line : matches.unknown()) {
            List<ListLine> namesakes = seen.computeIfAbsent(line.nameKey(), _ -> new ArrayList<>());
            addOrRejectNewcomer(line, namesakes, absent);
            namesakes.add(line);
        }
    }

    public List<ListLine> newMemberLines() {
        return newcomers;
    }

    public List<Member> members() {
        return members;
    }

    /** Whether an invitation for this line could give someone a second vote. */
    public boolean mayBeMember(ListLine line) {
        return hasNamesake(line, unmatched) || hasKnownNumber(line);
    }

    private boolean hasNamesake(ListLine line, SimilarNames people) {
        return people.findSimilarTo(Objects.toString(line.name(), ""))
                .anyMatch(person ->
                        !likeness.hasOtherNumber(line, person) && !likeness.isDenied(line, person));
    }

    private boolean hasKnownNumber(ListLine line) {
        return byNumber.getOrDefault(likeness.number(line), List.of()).stream()
                .anyMatch(person ->
                        likeness.commonWords(line, person) > 0 && !likeness.isDenied(line, person));
    }

    private void takeKnownMember(ListLine line, KnownPerson person) {
        if (person.isCurrent()) {
            list.takeOut(line);
            members.add(
                    new Member(
                            line,
                            person.id(),
                            likeness.hasSameNumber(line, person)
                                            && !likeness.hasSameName(line, person)
                                    ? line.name()
                                    : null));
        } else {
            list.skip(line, "removed", "was removed from the space", null);
        }
    }

    private void addOrRejectNewcomer(ListLine line, List<ListLine> namesakes, SimilarNames absent) {
        if (line.name() == null) {
            list.refuse(line, "unique", "must have a name, or an address of its own");
        } else if (namesakes.stream().anyMatch(other -> mayBeSamePerson(line, other))) {
            list.refuse(
                    line,
                    "same-name",
                    "must have an address of its own, or another name than all other rows");
        } else if (mayBeMember(line) || hasNamesake(line, absent)) {
            list.skip(line, "namesake", "has the name of a member or an invited person", null);
        } else if (!line.lacksAddress()
                && memberCountByMailbox.merge(AddresslessMatches.mailbox(line), 1, Integer::sum)
                        > AddresslessMembers.MAX_SHARING) {
            list.refuse(line, "shared-often", AddresslessMembers.TOO_MANY_SHARING);
        } else if (newcomers.size() == MAX_NEW_MEMBERS) {
            list.refuse(
                    line,
                    "next-list",
                    "must be sent again: one list adds up to %d members without an address"
                            .formatted(MAX_NEW_MEMBERS));
        } else {
            newcomers.add(line);
        }
    }

    /**
     * Whether two namesakes with different emails may be one person. RepeatedPeople asks about the
     * other cases.
     */
    private boolean mayBeSamePerson(ListLine line, ListLine namesake) {
        return !line.lacksAddress()
                && !namesake.lacksAddress()
                && !line.person().equals(namesake.person())
                && !Cells.differ(likeness.number(line), likeness.number(namesake));
    }
}
