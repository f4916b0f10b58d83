package com.rechain.dao.user.identity.account;

import com.rechain.dao.user.identity.account.extension.EmailConfirmationListener;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides which account owns an email address: the account that has confirmed it. An account with
 * an unconfirmed claim loses the address, and nothing else, when another account confirms it.
 */
@ApplicationScoped
public class EmailOwnership {
    /** Suffix of the placeholder for accounts without an email address. Undeliverable. */
    static final String NO_MAILBOX = "@no-address.invalid";

    private final AccountRepository accounts;
    private final EmailConfirmationListener listener;
    private final Clock clock;

    EmailOwnership(AccountRepository accounts, EmailConfirmationListener listener, Clock clock) {
        this.accounts = accounts;
        this.listener = listener;
        this.clock = clock;
    }

    static EmailAddress placeholderFor(UUID accountId) {
        return EmailAddress.parse(accountId + NO_MAILBOX).orElseThrow();
    }

    /** Whether this is a real email address and not a placeholder. */
    public static boolean isMailbox(String address) {
        return !address.endsWith(NO_MAILBOX);
    }

    /**
     * Whether other accounts hold the email address and none has confirmed it. Returns false if one
     * has the same handle: that is assumed to be the same person registering twice.
     */
    @Transactional(TxType.MANDATORY)
    public boolean isOnlyClaimed(EmailAddress address, Handle newHandle) {
        List<Account> holders = accounts.withEmailKeys(address.allKeys());
        return !holders.isEmpty()
                && holders.stream().noneMatch(Account::hasConfirmedAddress)
                && holders.stream()
                        .noneMatch(holder -> holder.view().handle().equals(newHandle.text()));
    }

    /**
     * Whether another account has confirmed the address. All accounts that hold it are locked until
     * the current transaction ends, and so is {@code accountId}.
     */
    @Transactional(TxType.MANDATORY)
    public boolean isTaken(UUID accountId, EmailAddress address) {
        List<String> keys = address.allKeys();
        Stream.concat(Stream.of(accountId), accounts.idsWithEmailKeys(keys).stream())
                .distinct()
                .sorted() // every transaction locks in this order, so that two cannot deadlock
                .forEach(accounts::lock);
        return others(accountId, keys).anyMatch(Account::hasConfirmedAddress);
    }

    /**
     * Assigns a verified email address to the account, and removes it from other accounts. Call
     * {@link #isTaken} first, in the same transaction.
     */
    @Transactional(TxType.MANDATORY)
    public void assign(UUID accountId, EmailAddress address) {
        Instant now = clock.instant();
        others(accountId, address.allKeys()).forEach(other -> other.loseAddress(now));
        accounts.flush(); // the address must be free before it is given
        accounts.findById(accountId).confirmAddress(address, now);
        accounts.flush();
        listener.confirmed(accountId, address);
    }

    private Stream<Account> others(UUID accountId, List<String> keys) {
        return accounts.withEmailKeys(keys).stream()
                .filter(holder -> !holder.view().id().equals(accountId));
    }
}
