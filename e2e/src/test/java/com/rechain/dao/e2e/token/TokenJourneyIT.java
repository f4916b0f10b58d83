package com.rechain.dao.e2e.token;

import static com.rechain.dao.devstack.chain.contract.DemoToken.whole;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.Wallet;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.budget.TokenBudgets;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Vote;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** From a token's contract to a result that an auditor's own node confirms. */
@Isolated
class TokenJourneyIT {
    private final ApiClient anyone = Platform.anyone();
    private final LocalChain chain = Suite.get().chain();
    private final DemoToken token = DemoToken.deploy(chain);
    private final String tokenPath = TokenSpace.path(token);
    private final Signer delegate = Signer.random();
    private final Signer buyer = Signer.random();
    private final String treasury = Signer.random().address();
    private final ContractWallet fund = ContractWallet.deploy(chain, Signer.random());
    private final List<Signer> holders =
            Stream.generate(Signer::random).limit(TokenBudgets.REPEATS).toList();
    private final SoftAssertions checks = new SoftAssertions();

    @Test
    void holdersSignAndTheChainConfirmsTheCount() throws Exception {
        Signer returning = Signer.random();
        distribute(returning);
        Community community = TokenSpace.found(token, fund, List.of(treasury));
        Vote lasting = community.openVote(Duration.ofHours(1));
        // The first signatures load their code, which must not take the time of the short vote.
        cast(lasting, delegate, Vote.FOR).orFail();
        cast(lasting, fund, Vote.FOR).orFail();
        Vote vote = community.openVote(Community.SHORT.plusSeconds(10));
        token.transfer(returning.address(), buyer.address(), whole(30));

        Reply delegated = cast(vote, delegate, Vote.FOR).orFail();
        cast(vote, returning, Vote.AGAINST).orFail();
        Reply byContract = cast(vote, fund, Vote.ABSTAIN).orFail();
        Reply late = cast(vote, buyer, Vote.FOR);
        Map<String, Object> byFormerOwner = sign(lasting, fund, Vote.AGAINST);
        fund.changeOwner(Signer.random());

        assertThat(delegated.text("weight")).isEqualTo(weight(130));
        assertThat(byContract.text("signatureBlock")).matches("\\d+");
        assertThat(List.of(late.text("code"), late.text("reason"), late.text("balance")))
                .containsExactly("not-eligible", "NO_BALANCE", "0");
        assertThat(late.header("Signature-Refused")).isEqualTo("true");
        assertThat(anyone.put(lasting.path() + "/ballot", byFormerOwner).text("code"))
                .isEqualTo("invalid-signature");
        assertThat(lasting.cast(community.owner(), Vote.FOR).text("code"))
                .isEqualTo("signature-required");
        assertThat(Vote.scores(vote.tallyOf(3)))
                .containsExactly(weight(100), weight(30), weight(7));
        try (TokenBudgets budgets = new TokenBudgets(checks)) {
            countCommunity(budgets, community);
            countVote(budgets, lasting);
        }
        vote.result();
        checks.assertThat(Verifier.verify(vote, "--rpc", chain.url(), "--scan"))
                .contains("\nVERIFIED: ");
        checks.assertAll();
    }

    private void distribute(Signer returning) {
        String silent = Signer.random().address();
        token.delegate(Map.of(silent, delegate.address(), returning.address(), delegate.address()));
        Map<String, BigInteger> balances =
                new HashMap<>(
                        Map.of(
                                silent,
                                whole(100),
                                returning.address(),
                                whole(30),
                                fund.address(),
                                whole(7),
                                treasury,
                                whole(5_000)));
        holders.forEach(holder -> balances.put(holder.address(), whole(1)));
        token.mint(balances);
    }

    /** Reads are signed in, so that the gateway's cache does not answer them. */
    private void countCommunity(TokenBudgets budgets, Community community) throws Exception {
        SignedIn reader = SignedIn.withWallet(anyone, delegate);
        ApiClient api = reader.api();
        String space = "/api/v1/spaces/" + community.spaceId();
        budgets.hold(
                "POST /auth/wallet, with its challenge", _ -> SignedIn.withWallet(anyone, buyer));
        budgets.hold("GET /chains", _ -> api.get("/api/v1/chains").orFail());
        budgets.hold("GET /chains/{chainId}/tokens/{contract}", _ -> api.get(tokenPath).orFail());
        budgets.hold("GET /spaces/{idOrSlug}/holders", _ -> api.get(space + "/holders").orFail());
        budgets.hold(
                "GET /spaces/{idOrSlug}/holders/{address}",
                _ -> api.get(space + "/holders/" + fund.address()).orFail());
        budgets.hold(
                "GET /spaces/{idOrSlug}/delegates", _ -> api.get(space + "/delegates").orFail());
        budgets.hold(
                "GET /spaces/{idOrSlug}/delegates/{userId}",
                _ -> api.get(space + "/delegates/" + reader.id()).orFail());
        budgets.hold(
                "GET /voters/{voterId}/ballots",
                _ ->
                        api.get(
                                        "/api/v1/voters/"
                                                + reader.id()
                                                + "/ballots?spaceId="
                                                + community.spaceId())
                                .orFail());
        budgets.hold(
                "PUT /chains/{chainId}/tokens/{contract}, known token",
                _ -> api.put(tokenPath, Map.of()).orFail());
    }

    private void countVote(TokenBudgets budgets, Vote vote) throws Exception {
        List<Map<String, Object>> signed = new ArrayList<>();
        String ballot = vote.path() + "/ballot";
        budgets.hold(
                "GET /proposals/{id}/holders/{address}",
                n -> anyone.get(vote.path() + "/holders/" + holders.get(n).address()).orFail());
        budgets.hold(
                "POST /proposals/{id}/ballot/typed-data",
                n -> signed.add(sign(vote, holders.get(n), Vote.FOR)));
        budgets.hold(
                "PUT /proposals/{id}/ballot, signed by a key",
                n -> anyone.put(ballot, signed.get(n)).orFail());
        signed.forEach(forged -> forged.put("choice", Vote.AGAINST));
        budgets.hold(
                "PUT /proposals/{id}/ballot, false signature",
                n ->
                        assertThat(anyone.put(ballot, signed.get(n)).text("code"))
                                .isEqualTo("invalid-signature"));
    }

    private Reply cast(Vote vote, Wallet voter, int choice) {
        return anyone.put(vote.path() + "/ballot", sign(vote, voter, choice));
    }

    private Map<String, Object> sign(Vote vote, Wallet voter, int choice) {
        Map<String, Object> ballot =
                new HashMap<>(Map.of("voter", voter.address(), "choice", choice));
        JsonNode typed =
                anyone.post(vote.path() + "/ballot/typed-data", ballot)
                        .orFail()
                        .json()
                        .path("typedData");
        ballot.put("revision", typed.at("/message/revision").intValue());
        ballot.put("signature", voter.signTypedData(typed));
        return ballot;
    }

    /** A supply of 5,143 tokens stays within 10¹¹ with seven decimals. */
    private static String weight(int tokens) {
        return tokens + "0000000";
    }
}
