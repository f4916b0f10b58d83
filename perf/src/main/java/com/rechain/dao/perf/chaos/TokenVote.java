package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.chain.Wallet;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import com.rechain.dao.perf.platform.BallotSigner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A vote of token holders, who sign their ballots with wallets and send them without a sign-in. The
 * signed revision takes the place of the idempotency key.
 */
final class TokenVote implements ChaosVote {
    private final UUID proposal;
    private final Map<SignedIn, Wallet> wallets;
    private final ApiClient anonymous;
    private final BallotSigner signer;
    private final Map<String, Integer> revisionByKey = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> storedRevisionByVoter = new ConcurrentHashMap<>();

    TokenVote(UUID proposal, Map<SignedIn, Wallet> wallets, ApiClient anonymous) {
        this.proposal = proposal;
        this.wallets = wallets;
        this.anonymous = anonymous;
        this.signer = BallotSigner.of(anonymous, proposal, wallets.values().iterator().next());
    }

    @Override
    public String kind() {
        return "token";
    }

    @Override
    public UUID proposal() {
        return proposal;
    }

    @Override
    public List<SignedIn> voters() {
        return List.copyOf(wallets.keySet());
    }

    @Override
    public Reply cast(SignedIn voter, BallotAttempt ballot, int attempts) {
        int revision =
                revisionByKey.computeIfAbsent(
                        ballot.key(), _ -> storedRevisionByVoter.getOrDefault(voter.id(), 0) + 1);
        Wallet wallet = Objects.requireNonNull(wallets.get(voter));
        String signed = signer.sign(wallet, ballot.choice(), revision, ballot.key());
        Reply reply = anonymous.withAttempts(attempts).put(path() + "/ballot", signed);
        if (reply.succeeded()) {
            storedRevisionByVoter.merge(voter.id(), revision, Math::max);
        }
        return reply;
    }

    /** The next revision depends on whether the last ballot was stored. */
    @Override
    public boolean isSequential() {
        return true;
    }

    @Override
    public List<String> verifierArguments(ChaosTestbed testbed) {
        return List.of(testbed.url("/p/" + proposal), "--rpc", testbed.chain().url(), "--scan");
    }
}
