package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Creates the accounts of wallets, and stores their email addresses for notifications. */
@ApplicationScoped
public class WalletAccounts {
    private static final int HANDLE_LENGTH = "0x12345678".length();

    private final AccountRepository accounts;
    private final AccountService service;
    private final SecurityLog log;
    private final Clock clock;

    WalletAccounts(
            AccountRepository accounts, AccountService service, SecurityLog log, Clock clock) {
        this.accounts = accounts;
        this.service = service;
        this.log = log;
        this.clock = clock;
    }

    /**
     * Throws if the caller has a wallet account, which must have no other sign-in method.
     *
     * @throws ProblemException {@code wallet-only}
     */
    public static void refuseWalletCaller(Caller caller) {
        if (WalletView.isWalletId(caller.userId())) {
            throw UserProblem.WALLET_ONLY.exception(
                    "It has no password, passkey, second factor, provider or token for programs. To get mails, use"
                            + " PUT /api/v1/users/me/email/notifications.");
        }
    }

    /**
     * Finds, creates or reopens the wallet's account, and locks it until the transaction ends. The
     * result is active or suspended. A closed account is reopened because a wallet always has the
     * same id. The database throws if another transaction takes the id or the handle first.
     *
     * @param locale the language of a new account
     */
    @Transactional(TxType.MANDATORY)
    public AccountView open(long chainId, Address address, @Nullable String locale) {
        UUID id = WalletId.of(chainId, address);
        accounts.lock(id);
        Account known = accounts.findById(id);
        if (known != null && (known.isActive() || known.isSuspended())) {
            return known.view();
        }
        Instant now = clock.instant();
        EmailAddress placeholderEmail = EmailOwnership.placeholderFor(id);
        NewAccount newAccount =
                new NewAccount(handleFor(address), placeholderEmail, address.checksummed(), locale);
        Account account = known == null ? Account.register(id, newAccount, now) : known;
        account.openFor(new WalletView(chainId, address.hex()), newAccount, now);
        if (known == null) {
            service.persistAndAnnounce(account, now);
        } else {
            accounts.flush();
            service.announceUpdate(account.view());
        }
        log.registered(id);
        return account.view();
    }

    /** Sets the confirmed notification email; null removes it. Lock the account first. */
    @Transactional(TxType.MANDATORY)
    public void setNotificationAddress(UUID id, @Nullable String address) {
        accounts.findById(id).setNotificationAddress(address, clock.instant());
    }

    /** Uses the start of the wallet address, plus a random suffix if that handle is taken. */
    private Handle handleFor(Address address) {
        String start = address.hex().substring(0, HANDLE_LENGTH);
        String suffix =
                Integer.toUnsignedString(
                        ThreadLocalRandom.current().nextInt(), Character.MAX_RADIX);
        return service.firstFree(List.of(new Handle(start)))
                .orElseGet(() -> new Handle(start + "-" + suffix));
    }
}
