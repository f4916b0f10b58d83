package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import org.jspecify.annotations.Nullable;

/**
 * A member or an invitee to whom a mail about a meeting can be sent.
 *
 * @param contact has an address
 * @param invitation the link that an invitee accepts by; null for a member
 */
public record MeetingReader(Contact contact, MailLink.@Nullable Open invitation) {
    /** Null for a member. */
    public @Nullable MailInvitee invitee() {
        return invitation == null ? null : invitation.invitee();
    }
}
