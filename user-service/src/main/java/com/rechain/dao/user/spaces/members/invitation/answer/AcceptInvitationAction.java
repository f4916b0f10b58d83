package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkField;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Spent;
import com.rechain.dao.user.identity.link.action.SignInAction;
import com.rechain.dao.user.identity.login.throttle.LoginConfig;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Banned;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Closed;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Declined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Joined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.NeedsOwnInvitation;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.UnknownInvitation;
import com.rechain.dao.user.spaces.members.invitation.answer.InviteeSignUpForm.SignUpValidation;
import com.rechain.dao.user.spaces.members.invitation.takeover.MembershipTakeovers;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Accepts an invitation from the link in its mail. The account that has confirmed the email address
 * becomes a member. If there is none, the person creates one on the page, unless the invitation is
 * for an account. An account that has not confirmed the address does not join, because anyone can
 * register with another person's address.
 *
 * <p>The link signs in to a new account only. It is valid for weeks and gets forwarded, so it must
 * not open an existing account.
 */
@ApplicationScoped
public class AcceptInvitationAction implements SignInAction {
    /** Retries are bounded: the last proposed handle has a random number. */
    private static final int HANDLE_ATTEMPTS = 10;

    private final InvitationAnswers answering;
    private final InviteeRegistration newcomers;
    private final MailedInvitations mailed;
    private final LoginConfig login;
    private final SecurityLog log;
    private final UnconfirmedAccounts unconfirmed;
    private final MembershipTakeovers takeovers;

    AcceptInvitationAction(
            InvitationAnswers answering,
            InviteeRegistration newcomers,
            MailedInvitations mailed,
            LoginConfig login,
            SecurityLog log,
            UnconfirmedAccounts unconfirmed,
            MembershipTakeovers takeovers) {
        this.takeovers = takeovers;
        this.answering = answering;
        this.newcomers = newcomers;
        this.mailed = mailed;
        this.login = login;
        this.log = log;
        this.unconfirmed = unconfirmed;
    }

    @Override
    public LinkKind kind() {
        return LinkKind.ACCEPT_INVITATION;
    }

    @Override
    public List<LinkField> fields(MailLink link) {
        return mailed.findIfWithoutAccount(link).isPresent()
                ? List.of(LinkField.DISPLAY_NAME, LinkField.HANDLE, LinkField.PASSWORD)
                : List.of();
    }

    @Override
    public Optional<List<LinkField>> signInFields(MailLink link) {
        return mailed.findIfWithoutAccount(link)
                .map(invitation -> {
                    List<LinkField> fields = new ArrayList<>();
                    if (invitation.offer().name() == null) {
                        fields.add(LinkField.DISPLAY_NAME);
                    }
                    if (!login.byMail()) {
                        fields.add(LinkField.PASSWORD);
                    }
                    return fields;
                });
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return mailed.words(link);
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        Invitation invitation = mailed.invitation(link).orElse(null);
        if (invitation == null) {
            return new Spent();
        }
        Optional<UUID> holder = mailed.findAcceptingAccount(invitation, link);
        if (holder.isEmpty() && MailedInvitations.isForAccount(invitation)) {
            return new Spent();
        }
        Proof<UUID> proof =
                holder.isPresent()
                        ? accept(link, invitation, holder::get, id -> id)
                        : register(link, invitation, answers, true, id -> id);
        return switch (proof) {
            case Proof.Used(_) -> new Done();
            case Proof.Refused(Problem problem) -> new Refused(problem);
            case Proof.Spent() -> new Spent();
        };
    }

    @Override
    public <T> Proof<T> prove(MailLink link, LinkAnswers answers, Function<UUID, T> signIn) {
        return mailed.findIfWithoutAccount(link)
                .map(invitation -> registerWithFreeHandle(link, invitation, answers, signIn))
                .orElseGet(Proof.Spent::new);
    }

    /** Retries, because a namesake may take the generated handle at the same time. */
    private <T> Proof<T> registerWithFreeHandle(
            MailLink link, Invitation invitation, LinkAnswers answers, Function<UUID, T> signIn) {
        for (int attempt = 1; ; attempt++) {
            Proof<T> proof =
                    register(
                            link,
                            invitation,
                            completed(answers, invitation),
                            !login.byMail(),
                            signIn);
            if (attempt == HANDLE_ATTEMPTS
                    || !(proof instanceof Proof.Refused(Problem problem))
                    || !problem.code().equals(UserProblem.HANDLE_TAKEN.code())) {
                return proof;
            }
        }
    }

    /** Adds a generated handle, and the invitation's name and language if they are missing. */
    private LinkAnswers completed(LinkAnswers answers, Invitation invitation) {
        String name =
                answers.displayName() == null ? invitation.offer().name() : answers.displayName();
        return new LinkAnswers(
                answers.password(),
                newcomers.handleFor(name).map(Handle::text).orElse(null),
                name,
                answers.locale() == null ? invitation.offer().locale() : answers.locale(),
                answers.newAccount());
    }

    private <T> Proof<T> register(
            MailLink link,
            Invitation invitation,
            LinkAnswers answers,
            boolean needsPassword,
            Function<UUID, T> signIn) {
        EmailAddress address = EmailAddress.parse(link.address()).orElse(null);
        if (address == null) {
            return new Proof.Spent<>();
        }
        return switch (InviteeSignUpForm.read(answers, address, needsPassword)) {
            case SignUpValidation.InvalidForm(Problem problem) -> new Proof.Refused<>(problem);
            case SignUpValidation.ValidForm(InviteeSignUpForm newcomer) ->
                    newcomers
                            .passwordProblem(newcomer)
                            .or(() -> unconfirmed.refusal(link, answers))
                            .<Proof<T>>map(Proof.Refused::new)
                            .orElseGet(() -> register(link, invitation, newcomer, signIn));
        };
    }

    private <T> Proof<T> register(
            MailLink link,
            Invitation invitation,
            InviteeSignUpForm newcomer,
            Function<UUID, T> signIn) {
        PasswordHash hash = newcomers.hash(newcomer);
        return accept(
                link,
                invitation,
                () -> {
                    UUID account = newcomers.register(newcomer, hash);
                    log.registered(account);
                    // Claim reserved memberships before joining: only an account that is in no
                    // space can be merged.
                    return invitation.state() == InvitationState.PENDING
                            ? takeovers.takeOverMemberships(account)
                            : account;
                },
                signIn);
    }

    /** Uses the link, accepts the invitation and signs in, in one transaction. */
    private <T> Proof<T> accept(
            MailLink link,
            Invitation invitation,
            Supplier<UUID> account,
            Function<UUID, T> signIn) {
        try {
            return QuarkusTransaction.requiringNew()
                    .call(() ->
                            answering
                                    .acceptMailed(link, invitation, account)
                                    .map(AcceptInvitationAction::memberId)
                                    .<Proof<T>>map(id -> new Proof.Used<>(signIn.apply(id)))
                                    .orElseGet(Proof.Spent::new));
        } catch (AnswerRefusedException refused) {
            return new Proof.Refused<>(refused.problem());
        } catch (ProblemException refused) {
            // The space is closed or full.
            return new Proof.Refused<>(refused.problem());
        }
    }

    private static UUID memberId(AnswerOutcome outcome) {
        return switch (outcome) {
            case Joined(MemberView member) -> member.userId();
            case AlreadyMember(MemberView member) -> member.userId();
            case Banned _ -> throw new AnswerRefusedException(AnswerResponses.banned());
            case Closed _, Declined _, NeedsOwnInvitation _, UnknownInvitation _ ->
                    throw new AnswerRefusedException(AnswerResponses.closed());
        };
    }
}
