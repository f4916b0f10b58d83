package com.rechain.dao.user.spaces.addressless;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.list.PeopleList;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Compares a list with the members of a space who have no address. Reads the primary. */
@ApplicationScoped
public class AddresslessLookup {

    private final Primary primary;
    private final Clock clock;

    AddresslessLookup(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Takes the people without an address out of a list of invitations, if its sender has asked for
     * that.
     */
    public Optional<ListNewcomers> newcomers(UUID spaceId, PeopleList list) {
        return list.readsAddressless()
                ? Optional.of(new ListNewcomers(list, addressless(spaceId), others(spaceId, list)))
                : Optional.empty();
    }

    /** Whether the space has such members. Its lists of weights then need their names. */
    public boolean hasAny(UUID spaceId) {
        return addressless(spaceId).stream().anyMatch(KnownPerson::isCurrent);
    }

    /**
     * Makes the lines of such members name their accounts, and refuses the lines of unknown people
     * without an address.
     */
    public void identify(UUID spaceId, PeopleList list) {
        AddresslessLines matches =
                new AddresslessLines(list.lines(), addressless(spaceId), others(spaceId, list));
        matches.unknown()
                .forEach(line ->
                        list.refuse(
                                line,
                                "member",
                                "must name a member: none without an address has this name"));
        list.lines()
                .forEach(line ->
                        matches.known(line).ifPresent(person -> list.identify(line, person.id())));
    }

    private List<KnownPerson> addressless(UUID spaceId) {
        return primary.call(c -> KnownPeopleRows.addressless(c, spaceId));
    }

    private List<KnownPerson> others(UUID spaceId, PeopleList list) {
        return AddresslessLines.areAmong(list.lines())
                ? primary.call(c -> KnownPeopleRows.others(c, spaceId, clock.instant()))
                : List.of();
    }
}
