package com.rechain.dao.user.identity.link;

import com.rechain.dao.user.shared.text.email.EmailAddress;

/** Answers a person who asks for a mail to sign in, and has an invitation instead of an account. */
public interface InvitationResender {
    /**
     * Mails the newest open invitation to this address again, in the current transaction, unless an
     * account has confirmed the address. The invitation and its link stay as they are. Without one,
     * it mails a link to a membership that is kept for the address.
     */
    void resendTo(EmailAddress address);
}
