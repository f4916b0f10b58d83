package com.rechain.dao.user.identity.account;

import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import org.jspecify.annotations.Nullable;

/**
 * The data of a new account.
 *
 * @param locale the language of the user's mails, as a BCP 47 tag
 */
public record NewAccount(
        Handle handle, EmailAddress email, String displayName, @Nullable String locale) {}
