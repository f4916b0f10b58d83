package com.rechain.dao.voting.overview.voters;

import static com.rechain.dao.test.fake.FakeToken.idOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeToken;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.Votes;
import com.rechain.dao.voting.support.WalletClient;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a holder learns of the ballots of a delegate. */
@QuarkusTest
class TokenDelegateIT {

    FakeUserService users;
    @Inject Votes votes;
    @Inject MovableClock clock;

    private FakeSpace space;
    private FakeToken token;
    private WalletClient holder;
    private WalletClient delegate;

    @BeforeEach
    void aDelegation() {
        space = users.aSpace();
        token = users.aToken(space);
        holder = WalletClient.holding(token, 5);
        delegate = WalletClient.holding(token, 80);
        token.delegate(holder.address(), delegate.address());
    }

    @ParameterizedTest
    @CsvSource({"PUBLIC_LIVE, Against, Too dear, true", "HIDDEN_UNTIL_CLOSE,,,"})
    void theBallotShowsOnlyInAVisibleVote(
            String visibility, String choice, String reason, Boolean voted) {
        Proposal vote = open(visibility);
        String standing = "/proposals/" + vote.id() + "/holders/" + holder.address();
        get(standing).body("delegateBallot", nullValue());
        get("/users/me/pending-votes").body("items[0].delegateVoted", nullValue());

        delegate.cast(vote, "1").then().statusCode(201);
        WalletClient.put(vote, delegate.sign(vote, delegate.ballot("2").put("reason", "Too dear")));

        get(standing)
                .body("delegateBallot?.choiceText", equalTo(choice))
                .body("delegateBallot?.reason", equalTo(reason));
        get("/users/me/vote-overview")
                .body("pending.items.delegateVoted", contains(equalTo(voted)));
    }

    @Test
    void theLargestBallotsComeFirstAcrossPages() {
        List<WalletClient> voters =
                List.of(
                        WalletClient.holding(token, 9),
                        delegate,
                        WalletClient.holding(token, 9),
                        holder);
        Proposal vote = open("PUBLIC_LIVE");
        voters.forEach(voter -> voter.cast(vote, "1").then().statusCode(201));
        String list = "/proposals/" + vote.id() + "/ballots?largestFirst=true&limit=2";

        String cursor =
                get(list).body("items.weight", contains("80", "9")).extract().path("nextCursor");

        get(list + "&cursor=" + cursor).body("items.weight", contains("9", "5"));
        get(list + "&cursor=" + Cursor.encode(vote.id(), "many")).statusCode(400);
    }

    @Test
    void participationCountsClosedVotesInWhichTheAddressWasListed() {
        Proposal early = open("PUBLIC_LIVE");
        WalletClient late = WalletClient.holding(token, 1);
        Proposal cast = open("PUBLIC_LIVE");
        late.cast(cast, "1").then().statusCode(201);
        String profile = "/voters/" + idOf(late.address()) + "/ballots?spaceId=" + space.id();
        get(profile).body("participation", nullValue());

        List.of(early, cast, open("PUBLIC_LIVE")).forEach(this::close);
        late.cast(open("HIDDEN_UNTIL_CLOSE"), "1").then().statusCode(201);

        get(profile).body("participation", equalTo(Map.of("voted", 1, "eligible", 2)));
    }

    private void close(Proposal vote) {
        clock.stopAt(vote.endsAt().plusSeconds(60));
        try {
            votes.close(vote);
        } finally {
            clock.run();
        }
    }

    private Proposal open(String visibility) {
        String rules = "{\"visibility\":\"%s\",\"token\":%s}".formatted(visibility, token.rule());
        return votes.open(Proposal.running(space.id()).ruledBy(rules));
    }

    private ValidatableResponse get(String path) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        return holder.signedIn()
                .with()
                .header("Freshness-Token", "voting-service=" + now)
                .get("/api/v1" + path)
                .then();
    }
}
