package com.rechain.dao.user.identity.link;

import org.jspecify.annotations.Nullable;

/**
 * A link as notification-service puts it into a mail. Only open links are mailed.
 *
 * @param path appended to the platform's public URL
 * @param code can be typed instead of opening the link; null except for sign-in links
 * @param invitee the invited person; null except for open invitation links
 */
public record MailableLink(
        LinkState state,
        String path,
        @Nullable String code,
        @Nullable InvitationRecipient invitee) {
    /** Leaves path and code out, so that no log has them. */
    @Override
    public String toString() {
        return "MailableLink[" + state + "]";
    }
}
