package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.Wallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The two spaces that all rounds share: a club with members, and a community of token holders.
 *
 * @param holders the wallets by their accounts, which only read ballots and get notifications
 */
record ChaosSpaces(
        LoadTestSpace club,
        List<SignedIn> members,
        LoadTestSpace community,
        Map<SignedIn, Wallet> holders) {
    private static final int VOTERS = 40;

    static ChaosSpaces create(ChaosTestbed testbed) {
        ApiClient anonymous = testbed.platform().anonymous().withAttempts(30);
        List<Signer> wallets =
                IntStream.range(0, VOTERS).mapToObj(n -> Signer.of("holder " + n)).toList();
        DemoToken token = mint(testbed.chain(), wallets);
        // A vote reads the chain as it was a second before its start.
        Instant counted = testbed.chain().finalizeAll().time().plusSeconds(2);
        LoadTestSpace club = LoadTestSpace.create(anonymous, "chaos", "Chaos");
        List<SignedIn> members = club.registerMembers(VOTERS);
        LoadTestSpace community = LoadTestSpace.createForToken(anonymous, "holders", token);
        Map<SignedIn, Wallet> holders = new LinkedHashMap<>();
        Parallel.map(wallets, wallet -> Map.entry(SignedIn.withWallet(anonymous, wallet), wallet))
                .forEach(holder -> holders.put(holder.getKey(), holder.getValue()));
        community.join(List.copyOf(holders.keySet()));
        Await.until(Duration.ofMinutes(1), () -> Instant.now().isAfter(counted));
        return new ChaosSpaces(club, members, community, holders);
    }

    /** Gives each wallet another balance, so that a ballot with the wrong weight would show. */
    private static DemoToken mint(LocalChain chain, List<Signer> wallets) {
        Map<String, BigInteger> balances = new HashMap<>();
        wallets.forEach(
                wallet -> balances.put(wallet.address(), DemoToken.whole(balances.size() + 1L)));
        DemoToken token = DemoToken.deploy(chain);
        token.mint(balances);
        return token;
    }

    /** Opens a vote of each kind. The meeting's vote is ended by its chair instead. */
    List<ChaosVote> openVotes(String title, Instant endsAt) {
        List<Supplier<ChaosVote>> openings =
                List.of(
                        () -> new OrdinaryVote(open(club, title, endsAt), members),
                        () -> MeetingVote.open(club, members, title),
                        () ->
                                new TokenVote(
                                        open(community, title, endsAt),
                                        holders,
                                        community.anonymous()));
        return Parallel.map(openings, Supplier::get);
    }

    private static UUID open(LoadTestSpace space, String title, Instant endsAt) {
        Map<String, Object> draft = space.draft(title);
        draft.put("endsAt", endsAt.toString());
        return space.openProposals(1, _ -> space.owner(), _ -> draft).getFirst();
    }
}
