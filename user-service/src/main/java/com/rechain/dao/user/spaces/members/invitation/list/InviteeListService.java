package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.LeftOut;
import com.rechain.dao.user.spaces.imports.list.ListPreview;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.list.ListPlanner.ResolvedLine;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations;
import com.rechain.dao.user.spaces.members.invitation.sending.InviteeStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.math.BigInteger;
import java.time.Clock;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Previews and sends the invitations of an uploaded list. */
@ApplicationScoped
class InviteeListService {
    private final ListAccess access;
    private final ListPlanner planner;
    private final BulkInvitations invitations;
    private final ListAdditions additions;
    private final ListUpdates updates;
    private final ListTotals totals;
    private final MemberDetailsStore details;
    private final SpaceLimits limits;
    private final Primary primary;
    private final Clock clock;

    InviteeListService(
            ListAccess access,
            ListPlanner planner,
            BulkInvitations invitations,
            ListAdditions additions,
            ListUpdates updates,
            ListTotals totals,
            MemberDetailsStore details,
            SpaceLimits limits,
            Primary primary,
            Clock clock) {
        this.access = access;
        this.planner = planner;
        this.invitations = invitations;
        this.additions = additions;
        this.updates = updates;
        this.totals = totals;
        this.details = details;
        this.limits = limits;
        this.primary = primary;
        this.clock = clock;
    }

    /** The lines of a list, with empty cells filled from the default offer. */
    static List<InviteeLine> lines(PeopleList list, InvitationOffer defaults, SpaceView space) {
        return list.lines().stream()
                .map(line -> InviteeLine.of(line, defaults, list, space))
                .toList();
    }

    /** Shows what {@link #invite} would do. Writes nothing. */
    @Transactional
    ListPreview preview(Editor editor, PeopleList list, InvitationOffer defaults, int limit) {
        ListPlanner.Plan plan = planner.plan(editor, list, defaults);
        List<RowView> rows = plan.rows();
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
                totals.beforeAndAfter(editor.space(), list, rows, plan.defaultWeight()),
                null);
    }

    /**
     * Invites the people of the list who are new to the space, and optionally updates the others.
     *
     * @throws ProblemException if the list has errors or open questions. Nothing changes
     */
    @Transactional
    InviteeListView invite(
            SpaceKey key, Editor uploader, PeopleList list, InvitationOffer defaults) {
        additions.lock(uploader.space().id(), list);
        Editor editor = access.reauthorize(key, uploader);
        UUID spaceId = editor.space().id();
        limits.requireOpen(spaceId);
        ListPlanner.Plan plan = planner.plan(editor, list, defaults);
        list.requireUsable();
        updates.apply(key, editor, plan.updates());
        details.store(spaceId, additions.add(editor, plan.addressless()));
        List<InviteeStatus> sent =
                invitations.send(
                        spaceId,
                        Stream.concat(plan.invited().stream(), plan.replaced().stream())
                                .map(ResolvedLine::entry)
                                .toList(),
                        editor.accountId());
        storeDetails(
                editor,
                plan.invited().stream().filter(one -> one.read().details() != null).toList());
        List<LeftOut.Reason> leftOut = list.reasons();
        List<String> rules = leftOut.stream().map(LeftOut.Reason::rule).toList();
        return new InviteeListView(
                (int) sent.stream().filter(InviteeStatus::isSent).count(),
                list.readsAddressless() ? plan.addressless().additions().size() : null,
                list.options().update() ? plan.updates().size() : null,
                Collections.frequency(rules, "invited"),
                Collections.frequency(rules, "joined"),
                list.ignoredColumns(),
                leftOut,
                list.doubts());
    }

    private void storeDetails(Editor editor, List<ResolvedLine> invited) {
        if (invited.isEmpty()) {
            return;
        }
        List<Invitee> invitees = invited.stream().map(ResolvedLine::invitee).toList();
        KnownMembersAndInvitees standings =
                primary.call(
                        c -> KnownMembersAndInvitees.load(c, editor, invitees, clock.instant()));
        Map<UUID, MemberDetails> byInvitation = new HashMap<>();
        for (ResolvedLine one : invited) {
            MemberDetails listed = Objects.requireNonNull(one.read().details());
            standings
                    .invitation(one.invitee())
                    .ifPresent(invitation -> byInvitation.put(invitation.id(), listed));
        }
        details.store(editor.space().id(), byInvitation);
    }
}
