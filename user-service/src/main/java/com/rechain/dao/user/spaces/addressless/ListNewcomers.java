package com.rechain.dao.user.spaces.addressless;

import com.rechain.dao.user.spaces.list.ListLine;
import com.rechain.dao.user.spaces.list.PeopleList;
import com.rechain.dao.user.spaces.list.cell.Cells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the new members without an address in a list of invitations, and leaves out those whom the
 * space has already.
 */
public final class ListNewcomers {

    /** Each takes about twenty statements under the lock of the roster. */
    static final int MAX_LINES = 500;

    private final PeopleList list;
    private final AddresslessLines matches;
    private final Set<String> namesWithAddress;
    private final Map<String, Integer> sharing = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final List<ListLine> lines = new ArrayList<>();

    ListNewcomers(PeopleList list, List<KnownPerson> addressless, List<KnownPerson> others) {
        this.list = list;
        matches = new AddresslessLines(list.lines(), addressless, others);
        namesWithAddress =
                others.stream()
                        .filter(KnownPerson::isCurrent)
                        .map(person -> Cells.nameKey(person.name()))
                        .collect(Collectors.toSet());
        addressless.stream()
                .filter(KnownPerson::isCurrent)
                .forEach(person -> sharing.merge(person.mailbox(), 1, Integer::sum));
        list.lines().forEach(line -> matches.known(line).ifPresent(person -> skip(line, person)));
        matches.unknown().forEach(list::takeOut);
        list.lines().forEach(line -> seen.add(line.nameKey()));
        matches.unknown().forEach(this::check);
    }

    /** The lines of the new members. The list does not have them any more. */
    public List<ListLine> lines() {
        return lines;
    }

    /** Whether an invitation for this line could give a member without an address a second vote. */
    public boolean mayBeMember(ListLine line) {
        return matches.hasUnmatchedNamesake(line);
    }

    private void skip(ListLine line, KnownPerson person) {
        seen.add(line.nameKey());
        if (person.isCurrent()) {
            list.skip(line, "joined", "is a member already", null);
        } else {
            list.skip(line, "removed", "was removed from the space", null);
        }
    }

    private void check(ListLine line) {
        if (!seen.add(line.nameKey())) {
            list.refuse(
                    line,
                    "same-name",
                    "must have an address of its own, or another name than all other rows");
        } else if (namesWithAddress.contains(line.nameKey())) {
            list.skip(line, "namesake", "has the name of a member or an invited person", null);

        } else if (!line.lacksAddress()
                && sharing.merge(KnownPerson.mailbox(line.text()), 1, Integer::sum)
                        > AddresslessMembers.MAX_SHARING) {
            list.refuse(line, "shared-often", AddresslessMembers.TOO_MANY_SHARING);
        } else if (lines.size() == MAX_LINES) {
            list.refuse(
                    line,
                    "next-list",
                    "must be sent again: one list adds up to %d members without an address"
                            .formatted(MAX_LINES));
        } else {
            lines.add(line);
        }
    }
}
