package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.addressless.ListedAddresslessPeople;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup.InviteeAccount;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations;
import com.rechain.dao.user.spaces.members.invitation.sending.InviteeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans whom an uploaded list invites, adds or updates, and skips the rest. Writes nothing. */
@ApplicationScoped
class ListPlanner {
    private final BulkInvitations invitations;
    private final ListAdditions additions;
    private final ListUpdates updates;
    private final Primary primary;
    private final Clock clock;
    private final SpaceKinds kinds;

    ListPlanner(
            BulkInvitations invitations,
            ListAdditions additions,
            ListUpdates updates,
            Primary primary,
            Clock clock,
            SpaceKinds kinds) {
        this.invitations = invitations;
        this.additions = additions;
        this.updates = updates;
        this.primary = primary;
        this.clock = clock;
        this.kinds = kinds;
    }

    /**
     * One row: {@code line} as parsed, {@code read} with the defaults filled in, and its invitee.
     * {@code name} is from the account, or else from the list.
     */
    record ResolvedLine(ListLine line, InviteeLine read, Invitee invitee, @Nullable String name) {
        RowView view() {
            return read.view(line.row().number(), name, null);
        }

        BulkInvitations.Entry entry() {
            return new BulkInvitations.Entry(invitee, read.offer());
        }
    }

    /**
     * The planned effects of a list.
     *
     * @param invited the people without a pending invitation
     * @param replaced the people whose invitation gets another weight or role; also in {@code
     *     updates}
     * @param defaultWeight the space's default weight
     */
    record Plan(
            List<ResolvedLine> invited,
            List<ResolvedLine> replaced,
            ListAdditions.Plan addressless,
            List<ListUpdates.Update> updates,
            Weight defaultWeight) {
        List<RowView> rows() {
            return Stream.of(
                            invited.stream().map(ResolvedLine::view),
                            addressless.additions().stream(),
                            updates.stream().map(ListUpdates.Update::view))
                    .flatMap(rows -> rows)
                    .sorted(Comparator.comparingInt(RowView::number))
                    .toList();
        }
    }

    Plan plan(Editor editor, PeopleList list, InvitationOffer defaults) {
        ListAdditions.Plan addressless = additions.plan(editor, list, defaults);
        List<ResolvedLine> read = named(editor, list, defaults);
        List<Invitee> people = read.stream().map(ResolvedLine::invitee).toList();
        KnownMembersAndInvitees standings =
                primary.call(c -> KnownMembersAndInvitees.load(c, editor, people, clock.instant()));
        List<ResolvedLine> named =
                read.stream().map(one -> withPendingValues(one, standings, editor, list)).toList();
        List<InviteeStatus> statuses =
                invitations.preview(
                        editor.space().id(), named.stream().map(ResolvedLine::entry).toList());
        List<ResolvedLine> invited = new ArrayList<>();
        List<ResolvedLine> replaced = new ArrayList<>();
        List<ListUpdates.Invited> invitees = new ArrayList<>();
        List<ListedAddresslessPeople.Member> members = new ArrayList<>(addressless.members());
        for (int i = 0; i < named.size(); i++) {
            ResolvedLine one = named.get(i);
            InviteeStatus status = statuses.get(i);
            UUID member = standings.member(one.invitee()).orElse(null);
            Invitation pending = standings.invitation(one.invitee()).orElse(null);
            if (member != null
                    && list.options().update()
                    && status != InviteeStatus.BANNED
                    && status != InviteeStatus.REPEATED) {
                members.add(new ListedAddresslessPeople.Member(one.line(), member, null));
            } else if (status == InviteeStatus.OTHER_OFFER
                    && !editor.role().mayChange(null, one.read().offer().role())) {
                list.refuse(
                        one.line(),
                        "role",
                        "must not change an invitation for a role that you may not give");
            } else if (pending != null
                    && (status == InviteeStatus.OTHER_OFFER
                            || status == InviteeStatus.SAME_OFFER)) {
                invitees.add(new ListUpdates.Invited(one.line(), pending, one.read().offer()));
                if (status.isSent()) {
                    replaced.add(one);
                }
            } else if (status.isSent() && !addressless.mayBeMember().test(one.line())) {
                invited.add(one);
            } else {
                leaveOut(list, one, status);
            }
        }
        Weight usualWeight = primary.call(c -> WeightLedger.defaultWeight(c, editor.space().id()));
        return new Plan(
                invited,
                replaced,
                addressless,
                Stream.concat(
                                updates.ofMembers(editor, list, members).stream(),
                                updates.ofInvitees(editor, list, invitees, usualWeight).stream())
                        .toList(),
                usualWeight);
    }

    /** Fills the values that a row leaves empty from the person's pending invitation. */
    private static ResolvedLine withPendingValues(
            ResolvedLine one, KnownMembersAndInvitees standings, Editor editor, PeopleList list) {
        InvitationOffer pending =
                standings.invitation(one.invitee()).map(Invitation::offer).orElse(null);
        if (pending == null || (!list.options().update() && !list.options().guess())) {
            return one;
        }
        InvitationOffer offer = one.read().offer();
        InvitationOffer kept =
                new InvitationOffer(
                        one.line().role() == null && offer.role() == SpaceRole.MEMBER
                                ? pending.role()
                                : offer.role(),
                        offer.weight() == null && pending.weight() != null
                                ? InviteeLine.scaled(pending.weight(), list, editor.space())
                                : offer.weight(),
                        offer.message(),
                        offer.name() == null ? pending.name() : offer.name(),
                        one.line().locale() == null && pending.locale() != null
                                ? pending.locale()
                                : offer.locale());
        return new ResolvedLine(one.line(), one.read().with(kept), one.invitee(), one.name());
    }

    private static void leaveOut(PeopleList list, ResolvedLine one, InviteeStatus status) {
        ListLine line = one.line();
        switch (status) {
            case NEW, OTHER_OFFER ->
                    list.skip(
                            line,
                            "namesake",
                            "has the name of a member without an address, or the number of another person",
                            one.view());
            case SAME_OFFER -> list.skip(line, "invited", "is invited already", null);
            case MEMBER -> list.skip(line, "joined", "is a member already", null);
            case JOINED_UNDER_OTHER_ADDRESS ->
                    list.skip(line, "joined", "has joined with another address", null);
            case DECLINED -> list.skip(line, "declined", "has declined an invitation", one.view());
            case LEFT -> list.skip(line, "left", "has left the space", one.view());
            case REMOVED -> list.skip(line, "removed", "was removed from the space", one.view());
            case BANNED ->
                    list.refuse(
                            line, "banned", "must not name a person who is banned from the space");
            case REPEATED ->
                    list.skip(line, "repeated", "names the same person as another line", null);
        }
    }

    private List<ResolvedLine> named(Editor editor, PeopleList list, InvitationOffer defaults) {
        List<ListLine> read = list.lines();
        List<InviteeLine> lines = InviteeListService.lines(list, defaults, editor.space());
        List<PersonReference> accounts =
                lines.stream()
                        .filter(line -> line.address().isEmpty())
                        .map(InviteeLine::person)
                        .toList();
        Map<PersonReference, InviteeAccount> knownAccounts =
                primary.call(c -> InviteeLookup.find(c, editor.space().id(), accounts));
        Map<String, String> firstPlaceByPerson = new HashMap<>();
        List<ResolvedLine> named = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            InviteeLine line = lines.get(i);
            kinds.policy(editor.space().kind()).requireAssignable(line.offer().weight());
            InviteeAccount known = knownAccounts.get(line.person());
            Invitee invitee =
                    known == null
                            ? line.address().map(Invitee.Address::of).orElse(null)
                            : new Invitee.Account(known.accountId());
            String earlier = firstPlaceByPerson.putIfAbsent(line.identity(), line.place());
            if (invitee == null) {
                String message = "must name a user: there is none with the %s %s";
                list.refuse(
                        read.get(i),
                        "user",
                        message.formatted(line.person().kind().field(), Cells.quote(line.text())));
            } else if (earlier != null) {
                list.refuse(read.get(i), "unique", "must not name the same person as " + earlier);
            } else if (!editor.role().mayChange(null, line.offer().role())) {
                list.refuse(read.get(i), "role", "must not have a role that you may not give");
            } else {
                named.add(
                        new ResolvedLine(
                                read.get(i),
                                line,
                                invitee,
                                known == null ? line.offer().name() : known.name()));
            }
        }
        return named;
    }
}
