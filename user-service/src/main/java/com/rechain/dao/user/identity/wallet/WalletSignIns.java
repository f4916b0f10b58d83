package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.UniqueKey;
import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.user.identity.account.SuspensionRows;
import com.rechain.dao.user.identity.account.WalletAccounts;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.login.SignIns;
import com.rechain.dao.user.identity.login.throttle.CostlyRequestThrottle;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.identity.wallet.WalletSignInMessages.Challenge;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Signs wallets in. Key signatures are verified locally, contract signatures on their chain. */
@ApplicationScoped
class WalletSignIns {
    private final WalletSignInMessages messages;
    private final ContractWallets contracts;
    private final CostlyRequestThrottle throttle;
    private final WalletAccounts accounts;
    private final SuspensionRows suspensions;
    private final SessionService sessions;
    private final SecurityLog log;
    private final MeterRegistry metrics;

    WalletSignIns(
            WalletSignInMessages messages,
            ContractWallets contracts,
            CostlyRequestThrottle throttle,
            WalletAccounts accounts,
            SuspensionRows suspensions,
            SessionService sessions,
            SecurityLog log,
            MeterRegistry metrics) {
        this.messages = messages;
        this.contracts = contracts;
        this.throttle = throttle;
        this.accounts = accounts;
        this.suspensions = suspensions;
        this.sessions = sessions;
        this.log = log;
        this.metrics = metrics;
    }

    SignInOutcome signIn(WalletSignInRequest request, String browserId, Client client) {
        byte[] signature = SignatureField.require(request.signature());
        byte[] hash = Signatures.personalHash(request.message());
        SignInOutcome outcome =
                messages.read(request.message(), browserId)
                        .map(challenge ->
                                signIn(challenge, hash, signature, request.locale(), client))
                        .orElseGet(WalletSignIns::closed);
        switch (outcome) {
            case SignedIn(OpenedSession session, AccountView account) ->
                    log.signedIn(account.id(), session.id(), client.address());
            case Refused(Problem problem) ->
                    log.walletSignInFailed(problem.code(), client.address());
        }
        String outcomeTag = outcome instanceof SignedIn ? "wallet-ok" : "wallet-refused";
        metrics.counter("dao.logins", "outcome", outcomeTag).increment();
        return outcome;
    }

    private SignInOutcome signIn(
            Challenge challenge,
            byte[] hash,
            byte[] signature,
            @Nullable String locale,
            Client client) {
        // Check for a key signature first: a key's address may have code too (EIP-7702).
        boolean isContract = !KeyRecovery.isSignedBy(challenge.address(), hash, signature);
        Optional<Problem> refusal =
                isContract
                        ? verifyWithContract(challenge, hash, signature, client)
                        : Optional.empty();
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        Callable<SignInOutcome> open = () -> open(challenge, isContract, locale, client);
        try {
            return QuarkusTransaction.requiringNew().call(open);
        } catch (RuntimeException e) {
            if (UniqueKey.violatedBy(e).isEmpty()) {
                throw e;
            }
            // Retry: another request has just created the account, or taken its handle.
            return QuarkusTransaction.requiringNew().call(open);
        }
    }

    private Optional<Problem> verifyWithContract(
            Challenge challenge, byte[] hash, byte[] signature, Client client) {
        Optional<Duration> delay = throttle.countContractSignIn(client);
        if (delay.isPresent()) {
            return delay.map(
                    PlatformProblem.TOO_MANY_REQUESTS.with(
                                    "Your network has sent too many wrong signatures or signatures of contracts.")
                            ::retryAfter);
        }
        return switch (contracts.check(challenge.chainId(), challenge.address(), hash, signature)) {
            case ContractWallets.Unchecked(Problem problem) -> Optional.of(problem);
            case ContractWallets.Checked checked ->
                    checked.valid() ? Optional.empty() : Optional.of(notSigned(challenge));
        };
    }

    private SignInOutcome open(
            Challenge challenge, boolean isContract, @Nullable String locale, Client client) {
        if (!messages.use(challenge)) {
            return closed();
        }
        AccountView account = accounts.open(challenge.chainId(), challenge.address(), locale);
        return account.status() == AccountStatus.ACTIVE
                ? new SignedIn(sessions.startForWallet(account.id(), client, isContract), account)
                : new Refused(SignIns.suspended(suspensions.reason(account.id()).orElse(null)));
    }

    private static Problem notSigned(Challenge challenge) {
        return UserProblem.INVALID_WALLET_SIGNATURE.with(
                "The signature is not by the key of %s, and no contract at this address on chain %s accepts it."
                        .formatted(challenge.address(), challenge.chainId()));
    }

    private static SignInOutcome closed() {
        return new Refused(
                UserProblem.SIGN_IN_CLOSED.with(
                        "Ask for a new message. Send it back unchanged, within a day, and with its cookie."));
    }
}
