package com.rechain.dao.user.operator.account;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.SuspensionRows;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.operator.Operators;
import com.rechain.dao.user.operator.account.SuspensionOutcome.AlreadySuspended;
import com.rechain.dao.user.operator.account.SuspensionOutcome.IsOperator;
import com.rechain.dao.user.operator.account.SuspensionOutcome.Restored;
import com.rechain.dao.user.operator.account.SuspensionOutcome.Suspended;
import com.rechain.dao.user.operator.account.SuspensionOutcome.UnknownAccount;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.shared.audit.AuditLog.Subject;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Suspends and restores accounts. Each change commits together with its reason, its event, its
 * entry in the audit log, and the mail to the person if their address is confirmed.
 */
@ApplicationScoped
public class Suspensions {
    private final AccountService accounts;
    private final Operators operators;
    private final SuspensionRows rows;
    private final Mails mails;
    private final AuditLog log;

    Suspensions(
            AccountService accounts,
            Operators operators,
            SuspensionRows rows,
            Mails mails,
            AuditLog log) {
        this.accounts = accounts;
        this.operators = operators;
        this.rows = rows;
        this.mails = mails;
        this.log = log;
    }

    /**
     * Suspends an account. The user is signed out everywhere and cannot sign in.
     *
     * @param operatorId the acting operator; null for an internal request, which may also suspend
     *     operators
     */
    @Transactional
    SuspensionOutcome suspend(@Nullable UUID operatorId, UUID accountId, String reason) {
        if (operatorId != null && operators.isOperator(accountId)) {
            return new IsOperator();
        }
        AccountView account = accounts.suspend(accountId, reason).orElse(null);
        if (account == null) {
            return isSuspended(accountId) ? new AlreadySuspended() : new UnknownAccount();
        }
        rows.insert(accountId, reason, operatorId, account.updatedAt());
        log.add(AuditKind.ACCOUNT_SUSPENDED, operatorId, Subject.user(accountId), reason);
        notifyUser(account, MailNotice.ACCOUNT_SUSPENDED, Map.of("message", reason));
        return new Suspended();
    }

    /** Ends an account's suspension, so that its user can sign in again. */
    @Transactional
    SuspensionOutcome restore(UUID operatorId, UUID accountId) {
        AccountView account = accounts.restore(accountId).orElse(null);
        if (account == null) {
            return accounts.findActive(accountId).isPresent()
                    ? new Restored()
                    : new UnknownAccount();
        }
        rows.delete(accountId);
        log.add(AuditKind.ACCOUNT_RESTORED, operatorId, Subject.user(accountId), null);
        notifyUser(account, MailNotice.ACCOUNT_RESTORED, Map.of());
        return new Restored();
    }

    private boolean isSuspended(UUID accountId) {
        return accounts.find(accountId)
                .filter(account -> account.status() == AccountStatus.SUSPENDED)
                .isPresent();
    }

    /** Mails the user only at a confirmed address: any other may belong to another person. */
    private void notifyUser(AccountView account, MailNotice notice, Map<String, String> more) {
        account.noticeAddress()
                .ifPresent(address -> mails.requestNotice(notice, account, address, more));
    }
}
