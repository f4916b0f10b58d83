package com.rechain.dao.user.identity.registration;

import com.rechain.dao.platform.storage.sql.UniqueKey;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.NewAccount;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.address.EmailConfirmationMails;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.EmailTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.HandleTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.Registered;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import org.jspecify.annotations.Nullable;

/** Creates an account, and asks the user to confirm the email address. */
@ApplicationScoped
public class RegistrationService {
    private final AccountService accounts;
    private final EmailOwnership addresses;
    private final EmailConfirmationMails confirmations;
    private final CredentialService credentials;
    private final EmailSpellingCheck mailboxes;

    RegistrationService(
            AccountService accounts,
            EmailOwnership addresses,
            EmailConfirmationMails confirmations,
            CredentialService credentials,
            EmailSpellingCheck mailboxes) {
        this.accounts = accounts;
        this.addresses = addresses;
        this.confirmations = confirmations;
        this.credentials = credentials;
        this.mailboxes = mailboxes;
    }

    /**
     * Creates an account. Unique keys settle concurrent requests for the same handle or email
     * address. An address that other accounts hold unconfirmed does not prevent a registration.
     *
     * @param password null if the user has another sign-in method
     */
    public RegistrationOutcome register(NewAccount wanted, @Nullable PasswordHash password) {
        try {
            return new Registered(
                    QuarkusTransaction.joiningExisting().call(() -> create(wanted, password)));
        } catch (MailboxTaken _) {
            return new EmailTaken();
        } catch (RuntimeException e) {
            return switch (UniqueKey.violatedBy(e).orElse("")) {
                case "uq_account_email_key" -> new EmailTaken();
                case "uq_account_handle" -> new HandleTaken();
                default -> throw e;
            };
        }
    }

    private AccountView create(NewAccount wanted, @Nullable PasswordHash password) {
        AccountView account =
                addresses.isOnlyClaimed(wanted.email(), wanted.handle())
                        ? createClaimant(wanted)
                        : createHolder(wanted);
        if (password != null) {
            credentials.create(account.id(), password);
        }
        return account;
    }

    private AccountView createHolder(NewAccount wanted) {
        AccountView account = accounts.register(wanted);
        // After the insert, so that a concurrent registration of another spelling waits for this
        // row.
        if (mailboxes.hasOther(wanted.email())) {
            throw new MailboxTaken();
        }
        confirmations.request(account);
        return account;
    }

    /**
     * Creates an account whose email address another account holds. It gets the address by
     * confirming it.
     */
    private AccountView createClaimant(NewAccount wanted) {
        AccountView account = accounts.registerClaimant(wanted);
        confirmations.requestForClaimant(account, wanted.email());
        return account;
    }

    /** Rolls the new account back. */
    private static final class MailboxTaken extends RuntimeException {
        MailboxTaken() {
            super("another account has this mailbox", null, false, false);
        }
    }
}
