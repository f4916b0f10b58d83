package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import org.jspecify.annotations.Nullable;

/**
 * A member or an invitee to whom a mail about a meeting can be sent.
 *
 * @param contact has a mail address
 * @param invitation the link with which an invitee accepts; null for a member
 */
public record MeetingMailRecipient(Contact contact, MailLink.@Nullable Open invitation) {
    /** Null for a member. */
    public @Nullable MailInvitee invitee() {
        return invitation == null ? null : invitation.invitee();
    }
}
