package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessListComparison;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessMembers;
import com.rechain.dao.user.spaces.imports.addressless.ListedAddresslessPeople;
import com.rechain.dao.user.spaces.imports.addressless.NewAddresslessMember;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Adds the people in an uploaded list who have no email address of their own as members. */
@ApplicationScoped
class ListAdditions {
    private final AddresslessListComparison comparison;
    private final AddresslessMembers members;
    private final WeightLedger ledger;
    private final SpaceKinds kinds;

    ListAdditions(
            AddresslessListComparison comparison,
            AddresslessMembers members,
            WeightLedger ledger,
            SpaceKinds kinds) {
        this.comparison = comparison;
        this.members = members;
        this.ledger = ledger;
        this.kinds = kinds;
    }

    /**
     * The people of a list who have no email address of their own.
     *
     * @param mayBeMember whether a line with an email address has the name of an addressless member
     */
    record Plan(
            List<RowView> additions,
            List<ListedAddresslessPeople.Member> members,
            Predicate<ListLine> mayBeMember) {}

    /**
     * Locks the roster if the list may add or change members, so that two lists cannot add one
     * person twice.
     */
    void lock(UUID spaceId, PeopleList list) {
        if (list.lines().stream()
                .anyMatch(line ->
                        (list.readsAddressless() && line.name() != null)
                                || (list.options().update() && line.row().width() > 1))) {
            ledger.lockExisting(spaceId);
        }
    }

    /** Removes the people without their own email address from {@code list}. Stores nothing. */
    Plan plan(Editor editor, PeopleList list, InvitationOffer defaults) {
        ListedAddresslessPeople found = comparison.extractAddressless(editor, list).orElse(null);
        if (found == null) {
            return new Plan(List.of(), List.of(), _ -> false);
        }
        List<RowView> additions =
                found.newMemberLines().stream()
                        .map(line ->
                                view(line, InviteeLine.of(line, defaults, list, editor.space())))
                        .toList();
        if (!additions.isEmpty()) {
            kinds.policy(editor.space().kind()).require(Feature.MEMBERS_WITHOUT_EMAIL);
        }
        return new Plan(additions, found.members(), found::mayBeMember);
    }

    /** Adds the planned members, and returns their register details by account id. */
    Map<UUID, MemberDetails> add(Editor editor, Plan plan) {
        Map<UUID, MemberDetails> details = new HashMap<>();
        if (plan.additions().isEmpty()) {
            return details;
        }
        UUID spaceId = editor.space().id();
        Instant now = ledger.lockExisting(spaceId);
        for (RowView row : plan.additions()) {
            NewAddresslessMember member =
                    new NewAddresslessMember(
                            Objects.requireNonNull(row.name()),
                            Optional.ofNullable(row.weight()).flatMap(Weight::parse).orElse(null),
                            row.person().isEmpty() ? null : row.person(),
                            row.language());
            UUID id =
                    members.admit(
                                    spaceId,
                                    member,
                                    AddresslessMembers.Step.ADDED,
                                    editor.accountId(),
                                    now)
                            .userId();
            Optional.ofNullable(row.details()).ifPresent(own -> details.put(id, own));
        }
        return details;
    }

    private static RowView view(ListLine line, InviteeLine read) {
        InvitationOffer offer =
                new InvitationOffer(
                        SpaceRole.MEMBER,
                        read.offer().weight(),
                        "",
                        line.name(),
                        read.offer().locale());
        return read.with(offer).view(line.row().number(), line.name(), true);
    }
}
