package com.rechain.dao.user.identity.oidc.signin;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.NewAccount;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.oidc.identity.LinkedIdentities;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.EmailTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.HandleTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.Registered;
import com.rechain.dao.user.identity.registration.RegistrationService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.HandleProposal;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates the account of a user who signs in with OpenID Connect. An email address that
 * the provider has verified counts as confirmed; any other address is not trusted.
 */
@ApplicationScoped
class ProviderAccounts {
    private static final int HANDLE_SUFFIX_BOUND = 1_000_000;

    private final LinkedIdentities identities;
    private final AccountService accounts;
    private final RegistrationService registration;
    private final EmailOwnership addresses;
    private final MailLinks links;
    private final SecurityLog log;

    ProviderAccounts(
            LinkedIdentities identities,
            AccountService accounts,
            RegistrationService registration,
            EmailOwnership addresses,
            MailLinks links,
            SecurityLog log) {
        this.identities = identities;
        this.accounts = accounts;
        this.registration = registration;
        this.addresses = addresses;
        this.links = links;
        this.log = log;
    }

    /**
     * Finds or creates the user's account, in the current transaction.
     *
     * @throws AddressTakenException if the user is new, and another account has confirmed their
     *     email address
     * @throws ConcurrentSignUpException if another request was faster
     */
    @Transactional(TxType.MANDATORY)
    AccountView findOrCreate(ProviderClaims claims) {
        Optional<UUID> known = identities.signIn(claims);
        AccountView account =
                known.isPresent() ? accounts.find(known.get()).orElseThrow() : create(claims);
        return claims.provedAddress()
                .filter(verifiedEmail -> canConfirm(account, verifiedEmail))
                .map(verifiedEmail -> confirm(account, verifiedEmail))
                .orElse(account);
    }

    private AccountView create(ProviderClaims claims) {
        int handleSuffix = ThreadLocalRandom.current().nextInt(HANDLE_SUFFIX_BOUND);
        EmailAddress address = claims.address();
        Stream<@Nullable String> names =
                Stream.of(
                        claims.username(),
                        address == null ? null : address.text(),
                        claims.displayName());
        Handle handle =
                accounts.firstFree(HandleProposal.of(names, handleSuffix))
                        .orElseThrow(ConcurrentSignUpException::new);
        String name = Objects.requireNonNullElse(claims.displayName(), handle.text());
        AccountView account =
                address == null
                        ? accounts.registerWithoutAddress(handle, name, claims.locale())
                        : register(new NewAccount(handle, address, name, claims.locale()));
        if (!identities.addOriginal(account.id(), claims)) {
            throw new ConcurrentSignUpException();
        }
        log.registered(account.id());
        return account;
    }

    private AccountView register(NewAccount wanted) {
        return switch (registration.register(wanted, null)) {
            case Registered(AccountView account) -> account;
            case EmailTaken() -> throw new AddressTakenException();
            case HandleTaken() -> throw new ConcurrentSignUpException();
        };
    }

    /** Whether the account is active and unconfirmed, and has this email address or none. */
    private static boolean canConfirm(AccountView account, EmailAddress verifiedEmail) {
        boolean same =
                EmailAddress.parse(account.email())
                        .filter(own -> own.mailbox().equals(verifiedEmail.mailbox()))
                        .isPresent();
        return account.status() == AccountStatus.ACTIVE
                && account.emailVerifiedAt() == null
                && (same || !EmailOwnership.isMailbox(account.email()));
    }

    private AccountView confirm(AccountView account, EmailAddress verifiedEmail) {
        if (addresses.isTaken(account.id(), verifiedEmail)) {
            return account;
        }
        addresses.assign(account.id(), verifiedEmail);
        // The new account's confirmation link is no longer needed.
        links.revoke(account.id(), Set.of(LinkKind.CONFIRM_ADDRESS));
        log.addressConfirmed(account.id());
        return accounts.find(account.id()).orElseThrow();
    }
}
