package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.SecondFactorChallenges;
import com.rechain.dao.user.identity.passkey.PasskeyChecks;
import com.rechain.dao.user.identity.passkey.browser.RequestOptions;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.identity.secondfactor.Factors;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks for a second factor after the right password, if the account has one. */
@ApplicationScoped
class SecondFactorStep implements SecondFactorChallenges {
    private final FactorChanges factors;
    private final PasskeyChecks passkeys;
    private final SignInTickets tickets;

    SecondFactorStep(FactorChanges factors, PasskeyChecks passkeys, SignInTickets tickets) {
        this.factors = factors;
        this.passkeys = passkeys;
        this.tickets = tickets;
    }

    @Override
    public Optional<Problem> challengeFor(AccountView account) {
        Factors accountFactors = factors.find(account.id());
        return accountFactors.areRequired()
                ? Optional.of(ask(account, accountFactors))
                : Optional.empty();
    }

    private Problem ask(AccountView account, Factors accountFactors) {
        SignInTicket ticket = tickets.make(account.id());
        Optional<RequestOptions> options =
                accountFactors.passkeys() > 0
                        ? passkeys.optionsForAccount(account.id(), ticket.bytes())
                        : Optional.empty();
        List<SecondFactorMethod> methods = new ArrayList<>();
        if (options.isPresent()) {
            methods.add(SecondFactorMethod.PASSKEY);
        }
        if (accountFactors.authenticatorApp()) {
            methods.add(SecondFactorMethod.AUTHENTICATOR_APP);
        }
        if (accountFactors.recoveryCodesLeft() > 0) {
            methods.add(SecondFactorMethod.RECOVERY_CODE);
        }
        Problem problem =
                UserProblem.SECOND_FACTOR_REQUIRED
                        .with(
                                "Use a passkey, the code of your authenticator app, or a recovery code.")
                        .and("ticket", ticket.text())
                        .and("methods", methods);
        return options.map(found -> problem.and("passkeyOptions", found)).orElse(problem);
    }
}
