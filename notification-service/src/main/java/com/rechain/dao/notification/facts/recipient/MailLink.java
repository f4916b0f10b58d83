package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.MailInvitee;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The link of a mail, as user-service knows it when the mail is sent. */
public sealed interface MailLink {
    /**
     * The link can still be used.
     *
     * @param path its path on the platform
     * @param code digits that do the same on another device; only a link to sign in has them
     * @param invitee only a link to an invitation has one
     */
    record Open(String path, @Nullable String code, @Nullable MailInvitee invitee)
            implements MailLink {
        /** The path that accepts an invitation, and then opens a "proposal" or a "meeting". */
        public String leadingTo(String subject, UUID id) {
            return "/link?" + subject + "=" + id + "#" + path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /**
     * The link was used or revoked, has expired, or does not exist. The mail would be of no use.
     */
    record Closed() implements MailLink {}
}
