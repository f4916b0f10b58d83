package com.rechain.dao.user.identity.notice;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Map;
import java.util.UUID;

/** Notifies users of changes to their sign-in methods, if their email address is confirmed. */
@ApplicationScoped
public class AccountNotices {
    private final AccountService accounts;
    private final Mails mails;

    AccountNotices(AccountService accounts, Mails mails) {
        this.accounts = accounts;
        this.mails = mails;
    }

    /**
     * Requests a mail to the account's owner, in the current transaction.
     *
     * @param values template values in addition to the user's names
     */
    @Transactional(TxType.MANDATORY)
    public void send(UUID accountId, MailNotice notice, Map<String, String> values) {
        accounts.findActive(accountId)
                .filter(account -> account.emailVerifiedAt() != null)
                .ifPresent(
                        account -> mails.requestNotice(notice, account, account.email(), values));
    }
}
