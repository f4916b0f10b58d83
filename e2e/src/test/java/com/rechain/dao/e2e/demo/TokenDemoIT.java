package com.rechain.dao.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.demo.token.DemoTokenHolders;
import com.rechain.dao.devstack.demo.token.TokenDemo;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The token community of {@code ./dao up --chain}, as a guest sees it. */
class TokenDemoIT {

    @Test
    void aStartThatWasCutOffIsCompletedWithDelegatesAndSignedBallots() {
        DemoToken token = DemoToken.deploy(Suite.get().chain());
        DemoTokenHolders.distribute(token);
        // Votes read balances a second before their start, and the first must see the minting.
        Instant readable = token.chain().latest().time().plusSeconds(2);
        Waiting.until(Instant::now, readable::isBefore);
        TokenDemo demo = new TokenDemo(Platform.url(), token.address());

        demo.begin();
        demo.begin().run();

        String space = get("/spaces/" + TokenDemo.slug()).text("id");
        Waiting.until(() -> ballotsOfEachVote(space), List.of(4, 5)::equals);
        assertThat(get("/spaces/" + space + "/delegates").body())
                .contains(Signer.of("Ines Carvalho").address());
    }

    private static List<Integer> ballotsOfEachVote(String space) {
        return get("/proposals?spaceId=" + space)
                .json()
                .path("items")
                .valueStream()
                .map(vote -> get("/proposals/" + vote.path("id").asText() + "/tally"))
                .map(tally -> tally.json().path("ballots").asInt())
                .sorted()
                .toList();
    }

    private static Reply get(String path) {
        return Platform.anyone().get("/api/v1" + path).orFail();
    }
}
