package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationMails;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.Resent;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.TooManyToday;
import com.rechain.dao.user.spaces.members.invitation.admin.ResendOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Sends all pending invitations of a space again. It locks the roster for a few of them at a time,
 * so that people can join meanwhile. If it fails in between, a repeated request sends the rest.
 */
@ApplicationScoped
class ResendService {
    /** The maximum number of invitations resent by one request. */
    static final int MAX_PER_REQUEST = 5_000;

    private static final int BATCH_SIZE = 100;

    private final SpaceService spaces;
    private final Roster roster;
    private final Invitations invitations;
    private final InvitationReview review;
    private final InvitationMails mails;
    private final SpaceLimits limits;
    private final WeightLedger ledger;
    private final Primary primary;

    ResendService(
            SpaceService spaces,
            Roster roster,
            Invitations invitations,
            InvitationReview review,
            InvitationMails mails,
            SpaceLimits limits,
            WeightLedger ledger,
            Primary primary) {
        this.spaces = spaces;
        this.roster = roster;
        this.invitations = invitations;
        this.review = review;
        this.mails = mails;
        this.limits = limits;
        this.ledger = ledger;
        this.primary = primary;
    }

    /** Resends the invitations whose role the editor may offer, up to the daily limits. */
    ResendOutcome resendAll(SpaceKey key, UUID editorId) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        if (offerableRoles(space.id(), editorId).isEmpty()) {
            return new NotAllowed();
        }
        int max = QuarkusTransaction.requiringNew().call(() -> remainingQuota(space.id()));
        return max == 0 ? new TooManyToday() : new Resent(resend(space.id(), editorId, max));
    }

    private int remainingQuota(UUID spaceId) {
        int today = Math.min(mails.remainingToday(spaceId), limits.invitationsLeft(spaceId));
        return Math.min(MAX_PER_REQUEST, today);
    }

    private List<SpaceRole> offerableRoles(UUID spaceId, UUID editorId) {
        return roster.role(spaceId, editorId).stream()
                .flatMap(editor ->
                        Arrays.stream(SpaceRole.values())
                                .filter(role -> editor.mayChange(null, role)))
                .toList();
    }

    /** The invitations that one batch examined, and how many of them it resent. */
    private record ResendBatch(List<Invitation> due, int sent) {}

    private int resend(UUID spaceId, UUID editorId, int max) {
        int sent = 0;
        UUID lastId = Ids.BEFORE_ALL;
        while (sent < max) {
            UUID after = lastId;
            int batchSize = Math.min(BATCH_SIZE, max - sent);
            ResendBatch step =
                    QuarkusTransaction.requiringNew()
                            .call(() -> resend(spaceId, editorId, after, batchSize));
            if (step.due().isEmpty()) {
                return sent;
            }
            sent += step.sent();
            lastId = step.due().getLast().id();
        }
        return sent;
    }

    private ResendBatch resend(UUID spaceId, UUID editorId, UUID after, int max) {
        Instant now = ledger.lockExisting(spaceId);
        List<SpaceRole> roles = offerableRoles(spaceId, editorId);
        if (roles.isEmpty()) {
            return new ResendBatch(List.of(), 0);
        }
        Instant sentUntil = now.minus(InvitationService.MIN_RESEND_INTERVAL);
        List<Invitation> due =
                primary.call(c ->
                        InvitationRows.sentUntil(c, spaceId, roles, sentUntil, now, after, max));
        List<Invitation> valid = review.endInvalidAndKeepValid(spaceId, due);
        valid.forEach(invitations::renew);
        return new ResendBatch(due, valid.size());
    }
}
