package com.rechain.dao.notification.facts.recipient;

import com.rechain.dao.platform.domain.userservice.MailInvitee;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The current state of a mail's one-time link (such as an invitation), from user-service. */
public sealed interface MailLink {
    /**
     * The link can still be used.
     *
     * @param path its URL path on the platform
     * @param code a numeric code for use on another device; null except for sign-in links
     * @param invitee null except for invitation links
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
