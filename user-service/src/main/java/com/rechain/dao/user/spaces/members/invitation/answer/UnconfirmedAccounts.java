package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Handles an account that was registered with an invited email address but has not confirmed it.
 * The account may be a stranger's, so the link alone must not sign in to it, and its password alone
 * must not accept the invitation.
 */
@ApplicationScoped
class UnconfirmedAccounts {
    private static final String ANY_SPACE =
            "SELECT 1 FROM membership WHERE account_id = ? AND state = 'ACTIVE' LIMIT 1";

    private final AccountService accounts;
    private final EmailOwnership addresses;
    private final MailLinks links;
    private final Primary primary;
    private final SecurityLog log;

    UnconfirmedAccounts(
            AccountService accounts,
            EmailOwnership addresses,
            MailLinks links,
            Primary primary,
            SecurityLog log) {
        this.accounts = accounts;
        this.addresses = addresses;
        this.links = links;
        this.primary = primary;
        this.log = log;
    }

    Optional<AccountView> findForLink(MailLink link) {
        return EmailAddress.parse(link.address())
                .flatMap(accounts::findByEmail)
                .filter(UnconfirmedAccounts::isUnconfirmed);
    }

    /** Refuses a second account if the first is in a space, unless the person asks for one. */
    Optional<Problem> refusal(MailLink link, LinkAnswers answers) {
        return findForLink(link)
                .filter(account ->
                        !Boolean.TRUE.equals(answers.newAccount()) && isInASpace(account.id()))
                .map(_ ->
                        UserProblem.EMAIL_TAKEN.with(
                                "An unconfirmed account has this address. If it is yours, sign in and send the token to"
                                        + " POST /api/v1/invitation-links/{token}. If not, send newAccount: true."));
    }

    /** Confirms an account's email address after its owner used a link mailed there. */
    @Transactional(TxType.MANDATORY)
    void confirm(UUID accountId, MailLink link) {
        Optional<String> mailbox = EmailAddress.parse(link.address()).map(EmailAddress::mailbox);
        accounts.find(accountId)
                .filter(UnconfirmedAccounts::isUnconfirmed)
                .flatMap(account -> EmailAddress.parse(account.email()))
                .filter(own ->
                        mailbox.equals(Optional.of(own.mailbox()))
                                && !addresses.isTaken(accountId, own))
                .ifPresent(own -> {
                    addresses.assign(accountId, own);
                    links.revoke(accountId, Set.of(LinkKind.CONFIRM_ADDRESS));
                    log.addressConfirmed(accountId);
                });
    }

    private boolean isInASpace(UUID accountId) {
        return Sql.of(ANY_SPACE, accountId).exists(primary);
    }

    private static boolean isUnconfirmed(AccountView account) {
        return account.status() == AccountStatus.ACTIVE && account.emailVerifiedAt() == null;
    }
}
