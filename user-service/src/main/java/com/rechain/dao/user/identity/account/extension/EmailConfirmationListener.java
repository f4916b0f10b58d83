package com.rechain.dao.user.identity.account.extension;

import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.util.UUID;

/** Called when an account has confirmed an email address. */
public interface EmailConfirmationListener {
    /** Runs in the transaction that has given the address to the account. */
    void confirmed(UUID accountId, EmailAddress address);
}
