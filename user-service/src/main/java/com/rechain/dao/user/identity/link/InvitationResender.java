package com.rechain.dao.user.identity.link;

import com.rechain.dao.user.shared.text.email.EmailAddress;

/** Resends an invitation when an invited person without an account requests a sign-in mail. */
public interface InvitationResender {
    /**
     * Resends the newest open invitation to this email address, in the current transaction, unless
     * an account has confirmed the address. The invitation and its link do not change. If there is
     * no invitation, mails a link to a membership that is reserved for the address.
     */
    void resendTo(EmailAddress address);
}
