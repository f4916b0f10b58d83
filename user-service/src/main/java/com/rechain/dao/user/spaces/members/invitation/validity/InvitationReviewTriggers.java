package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.extension.EmailConfirmationListener;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.roster.RosterListener;
import com.rechain.dao.user.spaces.members.invitation.InvitationEndReason;
import com.rechain.dao.user.spaces.members.invitation.InvitationEnding;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/** Reviews the invitations to and by a person whose membership, email or account changes. */
@ApplicationScoped
class InvitationReviewTriggers
        implements RosterListener, EmailConfirmationListener, AccountClosingStep {
    private static final String SENT =
            "SELECT * FROM invitation FORCE INDEX (ix_invitation_invited_by) WHERE invited_by = ? AND state = 'PENDING'";
    private static final String SPACES =
            "SELECT DISTINCT space_id FROM invitation WHERE mailbox = ? AND state = 'PENDING' ORDER BY space_id";

    private final InvitationReview review;
    private final Invitations invitations;
    private final Primary primary;

    InvitationReviewTriggers(InvitationReview review, Invitations invitations, Primary primary) {
        this.review = review;
        this.invitations = invitations;
        this.primary = primary;
    }

    @Override
    public void review(UUID spaceId, UUID accountId) {
        review.reviewPeople(spaceId, List.of(new Invitee.Account(accountId)));
        Sql sent = Sql.of(SENT, accountId).add(" AND space_id = ?", spaceId);
        review.endIfSenderLostRole(spaceId, sent.list(primary, InvitationRows::invitation));
    }

    /** Takes no roster lock: the account is already locked, and that order could deadlock. */
    @Override
    public void confirmed(UUID accountId, EmailAddress address) {
        Sql.of(SPACES, address.mailbox())
                .ids(primary)
                .forEach(spaceId ->
                        review.reviewPeople(spaceId, List.of(new Invitee.Account(accountId))));
    }

    @Override
    public void close(UUID accountId) {
        suspend(accountId);
    }

    @Override
    public void suspend(UUID accountId) {
        invitations.end(
                Sql.of(SENT, accountId).list(primary, row -> Columns.id(row, "id")),
                InvitationEnding.revoked(InvitationEndReason.SENDER_LOST_ROLE));
    }
}
