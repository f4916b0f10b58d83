package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.CloseOutcome.Blocked;
import com.rechain.dao.user.identity.account.CloseOutcome.Closed;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.PublicAccountView;
import com.rechain.dao.user.shared.picture.UsedPictures;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates, changes, suspends and closes accounts. Each change commits together with its event. */
@ApplicationScoped
public class AccountService {
    private final AccountRepository accounts;
    private final List<AccountClosingStep> closingSteps;
    private final UsedPictures pictures;
    private final Outbox outbox;
    private final Clock clock;
    private final Invalidations invalidations;

    AccountService(
            AccountRepository accounts,
            @All List<AccountClosingStep> closingSteps,
            UsedPictures pictures,
            Outbox outbox,
            Clock clock,
            Invalidations invalidations) {
        this.invalidations = invalidations;
        this.accounts = accounts;
        this.closingSteps = closingSteps;
        this.pictures = pictures;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * Creates an account in the current transaction. Throws the database's unique key violation if
     * the handle or email address is taken.
     */
    @Transactional(TxType.MANDATORY)
    public AccountView register(NewAccount registered) {
        Instant now = clock.instant();
        return persistAndAnnounce(Account.register(Ids.next(), registered, now), now);
    }

    /**
     * Creates an account whose email address another account holds unconfirmed, in the current
     * transaction. The new account gets the address by confirming it.
     */
    @Transactional(TxType.MANDATORY)
    public AccountView registerClaimant(NewAccount registered) {
        Instant now = clock.instant();
        return persistAndAnnounce(Account.registerClaimant(Ids.next(), registered, now), now);
    }

    /**
     * Creates an account without an email address, in the current transaction. {@link
     * EmailOwnership#assign} can add one later.
     */
    @Transactional(TxType.MANDATORY)
    public AccountView registerWithoutAddress(
            Handle handle, String displayName, @Nullable String locale) {
        Instant now = clock.instant();
        UUID id = Ids.next();
        EmailAddress placeholderEmail = EmailOwnership.placeholderFor(id);
        NewAccount registered = new NewAccount(handle, placeholderEmail, displayName, locale);
        return persistAndAnnounce(Account.registerClaimant(id, registered, now), now);
    }

    AccountView persistAndAnnounce(Account account, Instant now) {
        accounts.persistAndFlush(account);
        AccountView view = account.view();
        appendEvent(
                view,
                new AccountEvent.Registered(view.id(), view.handle(), view.displayName(), now));
        return view;
    }

    /**
     * Finds an account by email address on the primary. The exact spelling takes precedence over
     * other spellings of the domain.
     */
    @Transactional(TxType.SUPPORTS) // a transaction would send four statements instead of one
    public Optional<AccountView> findByEmail(EmailAddress email) {
        return email.allKeys().stream()
                .flatMap(key -> accounts.findByEmailKey(key).stream())
                .findFirst()
                .map(Account::view);
    }

    /** The active account that has confirmed the email address. */
    public Optional<AccountView> findByConfirmedEmail(EmailAddress email) {
        return findByEmail(email)
                .filter(found -> found.status() == AccountStatus.ACTIVE)
                .filter(found -> found.emailVerifiedAt() != null);
    }

    /**
     * Finds an account by handle, but only if it has no email address. Other accounts sign in by
     * email address only, so that password guesses are counted under one name per account.
     */
    @Transactional(TxType.SUPPORTS) // a transaction would send four statements instead of one
    public Optional<AccountView> findWithoutAddress(Handle handle) {
        return accounts.find("handle", handle.text())
                .firstResultOptional()
                .filter(account -> !account.hasAddress())
                .map(Account::view);
    }

    /** The first free handle in {@code wanted}. It is not reserved. */
    @Transactional
    public Optional<Handle> firstFree(List<Handle> wanted) {
        List<String> taken = accounts.takenHandles(wanted.stream().map(Handle::text).toList());
        return wanted.stream().filter(handle -> !taken.contains(handle.text())).findFirst();
    }

    /** The sign-in email address of the account with this handle; empty if there is none. */
    @Transactional(TxType.SUPPORTS) // a transaction would send four statements instead of one
    public Optional<EmailAddress> addressOf(Handle handle) {
        return accounts.find("handle", handle.text())
                .firstResultOptional()
                .filter(Account::hasAddress)
                .map(Account::view)
                .map(AccountView::email)
                .flatMap(EmailAddress::parse);
    }

    /** The account with this id, read from the primary. */
    @Transactional
    public Optional<AccountView> find(UUID id) {
        return accounts.findByIdOptional(id).map(Account::view);
    }

    /** Whether admins manage the account for a member without an email address. */
    @Transactional
    public boolean isAddressless(UUID id) {
        return accounts.findByIdOptional(id).filter(Account::isAddressless).isPresent();
    }

    /** The account with this id if it is active, read from the primary. */
    @Transactional
    public Optional<AccountView> findActive(UUID id) {
        return accounts.findByIdOptional(id).filter(Account::isActive).map(Account::view);
    }

    /**
     * Whether the account is active. If it is, it cannot be closed or suspended before the current
     * transaction ends, so that no session starts in a closed account.
     */
    @Transactional(TxType.MANDATORY)
    public boolean lockIfActive(UUID id) {
        return accounts.lockIfActive(id);
    }

    /**
     * Like {@link #lockIfActive}, but takes an exclusive lock: other transactions that call either
     * method wait until the current one ends.
     */
    @Transactional(TxType.MANDATORY)
    public boolean lockExclusivelyIfActive(UUID id) {
        accounts.lock(id);
        return accounts.lockIfActive(id);
    }

    /** Changes the profile if {@code ifMatch} names its current version. */
    @Transactional
    public UpdateOutcome update(UUID id, String ifMatch, ProfileChange change) {
        Account account = accounts.findById(id);
        if (account == null || !account.isActive()) {
            return new UpdateOutcome.UnknownAccount();
        }
        if (!new EntityTag(account.version()).isNamedBy(ifMatch)) {
            return new UpdateOutcome.Stale();
        }
        account.update(change, clock.instant());
        accounts.flush();
        AccountView view = account.view();
        if (change.avatar() != null) {
            pictures.set(id, view.avatar());
        }
        appendEvent(view, updated(view));
        return new UpdateOutcome.Updated(view);
    }

    /** Closes the account, unless an {@link AccountClosingStep} reports an obstacle. */
    @Transactional
    public CloseOutcome close(UUID id) {
        Account account = accounts.findById(id);
        if (account == null || !account.isActive()) {
            return new CloseOutcome.UnknownAccount();
        }
        List<String> obstacles =
                closingSteps.stream().flatMap(step -> step.obstacles(id).stream()).toList();
        if (!obstacles.isEmpty()) {
            return new Blocked(obstacles);
        }
        accounts.lock(id);
        closingSteps.forEach(step -> step.close(id));
        account.close(clock.instant());
        accounts.flush();
        pictures.set(id);
        appendEvent(account.view(), updated(account.view()));
        return new Closed();
    }

    /**
     * Suspends the account and ends its sessions, in the current transaction.
     *
     * @return the suspended account; empty if no active account has this id
     */
    @Transactional(TxType.MANDATORY)
    public Optional<AccountView> suspend(UUID id, String reason) {
        accounts.lock(id);
        Account account = accounts.findById(id);
        if (account == null || !account.isActive()) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        account.suspend(now);
        closingSteps.forEach(step -> step.suspend(id));
        accounts.flush();
        appendEvent(account.view(), new AccountEvent.Suspended(id, reason, now));
        return Optional.of(account.view());
    }

    /**
     * Ends an account's suspension, in the current transaction.
     *
     * @return the restored account; empty if no suspended account has this id
     */
    @Transactional(TxType.MANDATORY)
    public Optional<AccountView> restore(UUID id) {
        accounts.lock(id);
        Account account = accounts.findById(id);
        if (account == null || !account.isSuspended()) {
            return Optional.empty();
        }
        Instant now = clock.instant();
        account.restore(now);
        accounts.flush();
        appendEvent(account.view(), new AccountEvent.Restored(id, now));
        return Optional.of(account.view());
    }

    void announceUpdate(AccountView view) {
        appendEvent(view, updated(view));
    }

    private static AccountEvent updated(AccountView view) {
        return new AccountEvent.Updated(
                view.id(), view.handle(), view.displayName(), view.avatar(), view.updatedAt());
    }

    private void appendEvent(AccountView about, AccountEvent event) {
        outbox.append(event.type(), about.id(), event);
        // A wallet's id is known before its account exists, so it may be cached as missing.
        if (!(event instanceof AccountEvent.Registered) || about.wallet() != null) {
            invalidations.afterCommit(List.of(PublicAccountView.tag(about.id())));
        }
    }
}
