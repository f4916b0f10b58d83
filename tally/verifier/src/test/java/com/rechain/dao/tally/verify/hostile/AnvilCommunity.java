package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.devstack.chain.contract.DemoToken.whole;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.ContractWallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A token on a chain of its own, whose history spans the time of an {@link AnvilVote}. */
final class AnvilCommunity implements AutoCloseable {

    static final long LEAD_SECONDS = 7_200;

    final Signer ada = Signer.of("ada");
    final Signer bob = Signer.of("bob");
    final Signer cem = Signer.of("cem");
    final Signer dan = Signer.of("dan");
    final Signer eve = Signer.of("eve");
    final Signer proxy = Signer.of("a delegate without tokens");
    final Signer operator = Signer.of("operator");
    final String treasury = Signer.of("treasury").address();
    final List<String> smallHolders = List.of(Signer.of("1").address(), Signer.of("2").address());

    final LocalChain chain;
    final DemoToken token;
    final Instant start;
    final Instant end;

    /** Ada owns this wallet during the vote, and the operator before and after it. */
    final ContractWallet sold;

    final ContractWallet undeployed;
    final LocalChain.Block frozen;
    final long duringVote;
    final long afterVote;

    private final Anvil anvil;

    AnvilCommunity(Path folder) {
        anvil = Anvil.start(folder);
        chain = anvil.chain();
        start = chain.latest().time().plus(Duration.ofDays(1));
        end = start.plus(Duration.ofDays(4));
        token = DemoToken.deploy(chain);
        sold = ContractWallet.deploy(chain, operator);
        undeployed = ContractWallet.undeployed(chain, bob);
        weights()
                .forEach((holder, weight) ->
                        token.mint(holder, whole(weight + 1).subtract(BigInteger.ONE)));
        token.mint(
                Map.of(
                        treasury,
                        whole(100),
                        smallHolders.getFirst(),
                        whole(1),
                        smallHolders.getLast(),
                        whole(1)));
        token.delegate(delegates());
        token.delegate(
                Map.of(
                        bob.address(),
                        bob.address(),
                        cem.address(),
                        treasury,
                        smallHolders.getFirst(),
                        treasury,
                        treasury,
                        bob.address()));

        frozen = mineAt(start.minusSeconds(LEAD_SECONDS));
        mineAt(frozen.time().plusSeconds(1));
        token.transfer(ada.address(), operator.address(), whole(30));
        token.delegate(dan.address(), operator.address());
        sold.changeOwner(ada);
        duringVote = mineAt(start).number();
        mineAt(end.plus(Duration.ofHours(2)));
        sold.changeOwner(operator);
        afterVote = chain.finalizeAll().number();
    }

    /** The true weights at {@link #frozen}, under a minimum of 2. */
    Map<String, Integer> weights() {
        return new TreeMap<>(
                Map.of(
                        ada.address(),
                        40,
                        bob.address(),
                        20,
                        cem.address(),
                        7,
                        dan.address(),
                        10,
                        eve.address(),
                        5,
                        sold.address(),
                        8,
                        undeployed.address(),
                        2));
    }

    /** The delegations at {@link #frozen} that give flows. */
    Map<String, String> delegates() {
        return new TreeMap<>(Map.of(dan.address(), bob.address(), eve.address(), proxy.address()));
    }

    @Override
    public void close() {
        anvil.close();
    }

    private LocalChain.Block mineAt(Instant time) {
        chain.rpc("evm_mine", time.getEpochSecond());
        return chain.latest();
    }
}
