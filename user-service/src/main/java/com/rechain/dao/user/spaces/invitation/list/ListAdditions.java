package com.rechain.dao.user.spaces.invitation.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.addressless.AddresslessLines;
import com.rechain.dao.user.spaces.addressless.AddresslessLookup;
import com.rechain.dao.user.spaces.addressless.AddresslessMembers;
import com.rechain.dao.user.spaces.addressless.NewMember;
import com.rechain.dao.user.spaces.invitation.Offer;
import com.rechain.dao.user.spaces.list.ListAccess.Editor;
import com.rechain.dao.user.spaces.list.ListLine;
import com.rechain.dao.user.spaces.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.list.PeopleList;
import com.rechain.dao.user.spaces.space.lookup.NotInTokenSpace;
import com.rechain.dao.user.spaces.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;

/** Makes members of the people in a list who have no address of their own. */
@ApplicationScoped
class ListAdditions {

    private final AddresslessLookup lookup;
    private final AddresslessMembers members;
    private final WeightLedger ledger;

    ListAdditions(AddresslessLookup lookup, AddresslessMembers members, WeightLedger ledger) {
        this.lookup = lookup;
        this.members = members;
        this.ledger = ledger;
    }

    /** A new member, and the number of their row. */
    record Addition(int number, NewMember member) {
        RowView view() {
            return new RowView(
                    number,
                    Objects.toString(member.sharedAddress(), ""),
                    member.name(),
                    Objects.toString(member.weight(), null),
                    SpaceRole.MEMBER,
                    member.locale(),
                    null,
                    null,
                    null,
                    true);
        }
    }

    /**
     * The new members of a list.
     *
     * @param mayBeMember whether a line with an address has the name of a member without one
     */
    record Plan(List<Addition> additions, Predicate<ListLine> mayBeMember) {}

    /**
     * Locks the roster if the list may add members, so that two lists cannot add one person twice.
     */
    void lock(UUID spaceId, PeopleList list) {
        if (list.readsAddressless() && AddresslessLines.areAmong(list.lines())) {
            ledger.lockExisting(spaceId);
        }
    }

    /** Takes the people without an address of their own out of {@code list}. Writes nothing. */
    Plan plan(SpaceView space, PeopleList list, Offer usual) {
        int decimals = space.weightDecimals();
        int more = list.decimals(decimals) - decimals;
        Plan plan =
                lookup.newcomers(space.id(), list)
                        .map(found ->
                                new Plan(
                                        found.lines().stream()
                                                .map(line ->
                                                        addition(
                                                                line,
                                                                InviteeLine.of(
                                                                                line, usual,
                                                                                decimals, more)
                                                                        .offer()))
                                                .toList(),
                                        found::mayBeMember))
                        .orElseGet(() -> new Plan(List.of(), _ -> false));
        if (!plan.additions().isEmpty()) {
            NotInTokenSpace.ADDRESSLESS.refuseIn(space);
        }
        return plan;
    }

    void add(Editor editor, Plan plan) {
        if (plan.additions().isEmpty()) {
            return;
        }
        UUID spaceId = editor.space().id();
        Instant now = ledger.lockExisting(spaceId);
        for (Addition one : plan.additions()) {
            members.admit(
                    spaceId, one.member(), AddresslessMembers.Step.ADDED, editor.accountId(), now);
        }
    }

    private static Addition addition(ListLine line, Offer offer) {
        return new Addition(
                line.row().number(),
                new NewMember(
                        Objects.requireNonNull(line.name()),
                        offer.weight(),
                        line.lacksAddress() ? null : line.text(),
                        offer.locale()));
    }
}
