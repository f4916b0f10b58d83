package com.rechain.dao.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.DemoData;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.demo.ProposalScript;
import com.rechain.dao.devstack.demo.SpaceScript;
import com.rechain.dao.devstack.demo.VoterRotation;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The demo data of {@code ./dao up}, as a person sees them who has just signed in. */
class DemoIT {
    private static final DemoScript SCRIPT = DemoScript.shipped();
    private static final String PICTURE = "[a-z2-7]{32}-[0-9]+x[0-9]+-[0-9a-f]{6}";

    static List<SpaceScript> spaces() {
        return SCRIPT.spaces();
    }

    @BeforeAll
    static void create() {
        new DemoData(SCRIPT, Platform.url(), Clock.systemUTC()).create();
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void everyProposalIsWhereTheScriptWantsIt(SpaceScript space) {
        ApiClient admin = signIn(SCRIPT.signIn().admin());
        Map<String, String> paths = paths(admin, space);

        for (ProposalScript proposal : space.proposals()) {
            String path = paths.get(proposal.title());
            if (!proposal.endsSoon()) {
                Waiting.until(
                        () -> admin.get(path).orFail().text("state"), openState(proposal)::equals);
                continue;
            }
            Reply result = admin.get(path + "/result").orFail();
            assertThat(result.text("outcome")).as(path).isEqualTo(proposal.outcome());
            assertThat(result.json().at("/result/cast/ballots").asInt())
                    .as(proposal.title())
                    .isEqualTo(VoterRotation.assignBallots(SCRIPT, space, proposal).size());
            if (proposal.veto() != null) {
                Waiting.until(() -> admin.get(path).text("state"), "VETOED"::equals);
            }
        }
    }

    @Test
    void votesAndAnInvitationAwaitTheMember() {
        ApiClient member = signIn(SCRIPT.signIn().member());

        Waiting.until(
                () -> items(member, "/api/v1/users/me/pending-votes"), votes -> !votes.isEmpty());
        assertThat(items(member, "/api/v1/users/me/invitations")).hasSize(1);
    }

    @Test
    void aMeetingIsUnderWayAndItsOpenVoteWaitsForDays() {
        ApiClient member = signIn(SCRIPT.signIn().member());
        String path =
                "/api/v1/meetings/"
                        + items(member, "/api/v1/meetings?mine=true").at("/0/id").asText();

        JsonNode floor = member.get(path + "/floor").orFail().json();

        assertThat(floor.path("votes").findValuesAsText("phase"))
                .containsExactly("CLOSED", "ACTIVE");
        assertThat(floor.at("/votes/0/outcome").asText()).isEqualTo("SUCCEEDED");
        assertThat(Instant.parse(floor.at("/vote/endsAt").asText()))
                .isAfter(Instant.now().plus(Duration.ofDays(7)));
        assertThat(member.get(path + "/floor/me").orFail().json().path("present").asBoolean())
                .isTrue();
    }

    @Test
    void theFirstSpaceAndOneOfItsProposalsHavePictures() {
        ApiClient member = signIn(SCRIPT.signIn().member());
        SpaceScript first = spaces().getFirst();
        Reply space = member.get("/api/v1/spaces/" + first.slug()).orFail();
        ProposalScript illustrated =
                first.proposals().stream()
                        .filter(proposal -> String.join("", proposal.body()).contains(".png)"))
                        .findFirst()
                        .orElseThrow();

        Reply proposal = member.get(paths(member, first).get(illustrated.title())).orFail();

        assertThat(space.text("logo")).matches(PICTURE);
        assertThat(space.text("cover")).matches(PICTURE);
        Matcher address = Pattern.compile("/images/" + PICTURE).matcher(proposal.text("body"));
        assertThat(address.find()).isTrue();
        Reply picture = Platform.anyone().get(address.group() + "-400.jpeg").orFail();
        assertThat(picture.header("Content-Type")).isEqualTo("image/jpeg");
    }

    private static String openState(ProposalScript proposal) {
        if (proposal.signatures() != null) {
            return "SIGNING";
        }
        return proposal.startsIn() == null ? "ACTIVE" : "PENDING";
    }

    private static Map<String, String> paths(ApiClient viewer, SpaceScript space) {
        String id = viewer.get("/api/v1/spaces/" + space.slug()).orFail().text("id");
        Map<String, String> paths = new HashMap<>();
        items(viewer, "/api/v1/proposals?limit=100&spaceId=" + id)
                .forEach(item ->
                        paths.put(
                                item.path("title").asText(),
                                "/api/v1/proposals/" + item.path("id").asText()));
        return paths;
    }

    private static JsonNode items(ApiClient viewer, String path) {
        return viewer.get(path).orFail().json().path("items");
    }

    private static ApiClient signIn(String handle) {
        return SignedIn.signIn(Platform.anyone(), DemoScript.email(handle), SCRIPT.password())
                .api();
    }
}
