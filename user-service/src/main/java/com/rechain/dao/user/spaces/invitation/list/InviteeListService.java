package com.rechain.dao.user.spaces.invitation.list;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.invitation.Invitee;
import com.rechain.dao.user.spaces.invitation.Offer;
import com.rechain.dao.user.spaces.invitation.admin.InviteeLookup;
import com.rechain.dao.user.spaces.invitation.admin.InviteeLookup.InviteeAccount;
import com.rechain.dao.user.spaces.invitation.sending.BulkInvitations;
import com.rechain.dao.user.spaces.invitation.sending.InviteeStatus;
import com.rechain.dao.user.spaces.limit.SpaceLimits;
import com.rechain.dao.user.spaces.list.LeftOut;
import com.rechain.dao.user.spaces.list.ListAccess;
import com.rechain.dao.user.spaces.list.ListAccess.Editor;
import com.rechain.dao.user.spaces.list.ListLine;
import com.rechain.dao.user.spaces.list.ListPreview;
import com.rechain.dao.user.spaces.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.list.PeopleList;
import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.PersonReference;
import com.rechain.dao.user.spaces.space.lookup.NotInTokenSpace;
import com.rechain.dao.user.spaces.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.weight.Weight;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds whom a list would invite, and invites them. */
@ApplicationScoped
class InviteeListService {
    private final ListAccess spaces;
    private final BulkInvitations invitations;
    private final ListAdditions additions;
    private final SpaceLimits limits;
    private final Primary primary;

    InviteeListService(
            ListAccess spaces,
            BulkInvitations invitations,
            ListAdditions additions,
            SpaceLimits limits,
            Primary primary) {
        this.spaces = spaces;
        this.invitations = invitations;
        this.additions = additions;
        this.limits = limits;
        this.primary = primary;
    }

    /** A line and whom it means. {@code name} is that of the account, or that beside an address. */
    private record Named(ListLine line, BulkInvitations.Entry entry, @Nullable String name) {
        RowView view() {
            Offer offer = entry.offer();
            return new RowView(
                    line.row().number(),
                    line.text(),
                    name,
                    Objects.toString(offer.weight(), null),
                    offer.role(),
                    offer.locale(),
                    offer.message().isEmpty() ? null : offer.message(),
                    null,
                    null,
                    null);
        }
    }

    /** The lines of a list, with {@code usual} where their cells are empty. */
    static List<InviteeLine> lines(PeopleList list, Offer usual, SpaceView space) {
        int decimals = space.weightDecimals();
        int more = list.decimals(decimals) - decimals;
        return list.lines().stream()
                .map(line -> InviteeLine.of(line, usual, decimals, more))
                .toList();
    }

    /** What {@link #invite} would do. Writes nothing. */
    @Transactional
    ListPreview preview(Editor editor, PeopleList list, Offer usual, int limit) {
        ListAdditions.Plan plan = additions.plan(editor.space(), list, usual);
        List<RowView> rows =
                Stream.concat(
                                check(editor, list, usual, plan).stream().map(Named::view),
                                plan.additions().stream().map(ListAdditions.Addition::view))
                        .sorted(Comparator.comparingInt(RowView::number))
                        .toList();
        return ListPreview.of(
                list,
                rows,
                limit,
                list.decimals(editor.space().weightDecimals()),
                rows.stream()
                        .map(RowView::weight)
                        .filter(Objects::nonNull)
                        .map(BigInteger::new)
                        .map(Weight::new),
                null,
                List.of());
    }

    /**
     * Invites the people of the list who are new to the space.
     *
     * @throws ProblemException if the list has mistakes or open questions. No invitation is sent
     */
    @Transactional
    InviteeListView invite(SpaceKey key, Editor reader, PeopleList list, Offer usual) {
        additions.lock(reader.space().id(), list);
        Editor editor = spaces.requireAgain(key, reader);
        UUID spaceId = editor.space().id();
        limits.requireOpen(spaceId);
        ListAdditions.Plan plan = additions.plan(editor.space(), list, usual);
        List<Named> due = check(editor, list, usual, plan);
        list.requireUsable();
        additions.add(editor, plan);
        List<InviteeStatus> sent = invitations.send(spaceId, entries(due), editor.accountId());
        List<LeftOut.Reason> leftOut = list.reasons();
        List<String> rules = leftOut.stream().map(LeftOut.Reason::rule).toList();
        return new InviteeListView(
                (int) sent.stream().filter(InviteeStatus::isSent).count(),
                list.readsAddressless() ? plan.additions().size() : null,
                Collections.frequency(rules, "invited"),
                Collections.frequency(rules, "joined"),
                list.ignoredColumns(),
                leftOut,
                list.doubts());
    }

    /** Leaves out of {@code list} who gets no invitation, and returns the others. */
    private List<Named> check(
            Editor editor, PeopleList list, Offer usual, ListAdditions.Plan plan) {
        List<Named> named = named(editor, list, usual);
        List<InviteeStatus> statuses = invitations.preview(editor.space().id(), entries(named));
        List<Named> due = new ArrayList<>();
        for (int i = 0; i < named.size(); i++) {
            Named one = named.get(i);
            ListLine line = one.line();
            if (statuses.get(i) == InviteeStatus.NEW && plan.mayBeMember().test(line)) {
                list.skip(
                        line,
                        "namesake",
                        "has the name of a member without an address",
                        one.view());
                continue;
            }
            switch (statuses.get(i)) {
                case NEW, OTHER_OFFER -> due.add(one);
                case SAME_OFFER -> list.skip(line, "invited", "is invited already", null);
                case MEMBER -> list.skip(line, "joined", "is a member already", null);
                case JOINED_UNDER_OTHER_ADDRESS ->
                        list.skip(line, "joined", "has joined with another address", null);
                case DECLINED ->
                        list.skip(line, "declined", "has declined an invitation", one.view());
                case LEFT -> list.skip(line, "left", "has left the space", one.view());
                case REMOVED ->
                        list.skip(line, "removed", "was removed from the space", one.view());
                case BANNED ->
                        list.refuse(
                                line,
                                "banned",
                                "must not name a person who is banned from the space");
                case REPEATED ->
                        list.skip(line, "repeated", "names the same person as another line", null);
            }
        }
        return due;
    }

    private List<Named> named(Editor editor, PeopleList list, Offer usual) {
        List<ListLine> read = list.lines();
        List<InviteeLine> lines = lines(list, usual, editor.space());
        List<PersonReference> accounts =
                lines.stream()
                        .filter(line -> line.address().isEmpty())
                        .map(InviteeLine::person)
                        .toList();
        Map<PersonReference, InviteeAccount> knownAccounts =
                primary.call(c -> InviteeLookup.find(c, editor.space().id(), accounts));
        Map<String, String> places = new HashMap<>();
        List<Named> named = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            InviteeLine line = lines.get(i);
            NotInTokenSpace.refuseWeight(editor.space(), line.offer().weight());
            InviteeAccount known = knownAccounts.get(line.person());
            Invitee invitee =
                    known == null
                            ? line.address().map(Invitee.Address::of).orElse(null)
                            : new Invitee.Account(known.accountId());
            String earlier = places.putIfAbsent(line.identity(), line.place());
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
                String name = known == null ? line.offer().name() : known.name();
                named.add(
                        new Named(
                                read.get(i),
                                new BulkInvitations.Entry(invitee, line.offer()),
                                name));
            }
        }
        return named;
    }

    private static List<BulkInvitations.Entry> entries(List<Named> named) {
        return named.stream().map(Named::entry).toList();
    }
}
