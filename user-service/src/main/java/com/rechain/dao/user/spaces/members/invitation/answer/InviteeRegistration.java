package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.password.policy.PasswordPolicy;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.EmailTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.HandleTaken;
import com.rechain.dao.user.identity.registration.RegistrationOutcome.Registered;
import com.rechain.dao.user.identity.registration.RegistrationService;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.HandleProposal;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates accounts for invited people. A mailed link already proves their email address, so they
 * need not confirm it again. People who use a shareable ("open") link must confirm theirs.
 */
@ApplicationScoped
class InviteeRegistration {
    private static final int HANDLE_SUFFIX_BOUND = 1_000_000;

    private final AccountService accounts;
    private final RegistrationService registration;
    private final EmailOwnership addresses;
    private final PasswordPolicy policy;
    private final PasswordHasher hasher;
    private final MailLinks links;

    InviteeRegistration(
            AccountService accounts,
            RegistrationService registration,
            EmailOwnership addresses,
            PasswordPolicy policy,
            PasswordHasher hasher,
            MailLinks links) {
        this.accounts = accounts;
        this.registration = registration;
        this.addresses = addresses;
        this.policy = policy;
        this.hasher = hasher;
        this.links = links;
    }

    Optional<Problem> passwordProblem(InviteeSignUpForm newcomer) {
        return Optional.ofNullable(newcomer.password())
                .flatMap(password -> policy.flawOf(password, newcomer.names()))
                .map(weakness -> weakness.problem("password"));
    }

    /** Hashes the password. Call it before the transaction, because hashing may queue. */
    @Nullable PasswordHash hash(InviteeSignUpForm newcomer) {
        String password = newcomer.password();
        return password == null ? null : hasher.hash(password);
    }

    /** Proposes a free handle from the name, never from the email address, which is private. */
    Optional<Handle> handleFor(@Nullable String name) {
        return accounts.firstFree(
                HandleProposal.of(
                        Stream.<@Nullable String>of(name),
                        ThreadLocalRandom.current().nextInt(HANDLE_SUFFIX_BOUND)));
    }

    /**
     * Creates the account with its confirmed address, in the current transaction.
     *
     * @throws AnswerRefusedException if the handle or the address belongs to another account
     */
    @Transactional(TxType.MANDATORY)
    UUID register(InviteeSignUpForm newcomer, @Nullable PasswordHash hash) {
        UUID account = registerUnconfirmed(newcomer, hash);
        if (addresses.isTaken(account, newcomer.account().email())) {
            throw new AnswerRefusedException(emailTaken());
        }
        addresses.assign(account, newcomer.account().email());
        links.revoke(account, Set.of(LinkKind.CONFIRM_ADDRESS));
        return account;
    }

    /**
     * Creates an account with an unconfirmed email address, in the current transaction. The person
     * gets a mail to confirm it.
     *
     * @throws AnswerRefusedException if the handle or the address belongs to another account
     */
    @Transactional(TxType.MANDATORY)
    UUID registerUnconfirmed(InviteeSignUpForm newcomer, @Nullable PasswordHash hash) {
        return switch (registration.register(newcomer.account(), hash)) {
            case Registered(AccountView account) -> account.id();
            case EmailTaken() -> throw new AnswerRefusedException(emailTaken());
            case HandleTaken() ->
                    throw new AnswerRefusedException(
                            UserProblem.HANDLE_TAKEN
                                    .with("Choose another handle.")
                                    .because("handle", "unique", "belongs to another account"));
        };
    }

    private static Problem emailTaken() {
        return UserProblem.EMAIL_TAKEN.with(
                "Sign in to the account that has this address, and accept the invitation there.");
    }
}
