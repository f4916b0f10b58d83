package com.rechain.dao.notification.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.webhook.FakeChat.State;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Webhooks in the formats of Discord and Slack, sent to fakes on this machine. */
@QuarkusTest
class ChatWebhookIT {
    private static final List<String> EVENTS =
            List.of("proposal.published.v1", "proposal.concluded.v1");
    private static final String RESULT =
            """
            {"decidedBy":"PLURALITY","result":{"system":"single-choice","outcome":"SUCCEEDED","winners":[1],"tied":[],
            "eligible":{"voters":"2","weight":"2"},"cast":{"ballots":"1","weight":"1"},
            "scores":[{"choice":1,"label":"Slate <!here> @here","score":"1"},{"choice":2,"label":"Reed","score":"0"}]}}\
            """;

    FakeUserService users;
    FakeVotingService voting;

    private final Events events = new Events();
    private final UUID proposal = UUID.randomUUID();
    private FakeSpace space;
    private Inbox admin;
    private FakeChat chat;
    private String hook;

    @BeforeEach
    void aSpaceWithAnAdmin() {
        space = users.aSpace();
        admin = new Inbox(space.aMember("ADMIN", 1));
    }

    @AfterEach
    void close() {
        chat.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"DISCORD", "SLACK"})
    void aChatGetsATestTheEndAndTheOutcomeWithoutAPing(WebhookFormat format) {
        add(format, State.OPEN);
        Instant end = Events.inHours(12);
        voting.answer(proposal, "result", RESULT);

        events.proposals()
                .published(
                        proposal,
                        space.id(),
                        admin.userId(),
                        "Roof @everyone <!channel> <@1> " + "*&".repeat(80),
                        end);
        events.proposals().concluded(proposal, space.id(), "SUCCEEDED");

        assertThat(chat.await("Test message from").text()).contains("https://dao.example/s/");
        FakeChat.Post published = chat.await("New proposal: Roof");
        assertThat(published.text())
                .contains(
                        "https://dao.example/p/" + proposal,
                        "Voting closes:",
                        "" + end.getEpochSecond());
        assertThat(List.of(published, chat.await("Winner: Slate"))).noneMatch(FakeChat.Post::pings);
    }

    @Test
    void theAddressIsMaskedEverywhereAndKeptByAChange() {
        String masked = add(WebhookFormat.SLACK, State.QUOTING);

        assertThat(masked).isEqualTo(chat.host() + "/***wxyz");
        awaitNewest("FAILED").body("items[0].attempts.detail", contains("HTTP 400"));
        admin.request().get(path()).then().body("items.url", contains(masked));

        chat.becomes(State.OPEN);
        change(Map.of("url", masked, "events", EVENTS, "locale", "de"))
                .statusCode(200)
                .body("url", equalTo(masked), "format", equalTo("SLACK"));
        chat.await("Testnachricht");
        change(Map.of("url", masked, "events", EVENTS, "format", "JSON"))
                .statusCode(400)
                .body("errors[0].rule", equalTo("masked"));
    }

    @ParameterizedTest
    @EnumSource(names = {"DISCORD", "SLACK"})
    void aChatThatIsGoneIsNotCalledAgainUntilAnAdminResumesIt(WebhookFormat format) {
        String masked = add(format, State.GONE);

        String test = awaitNewest("FAILED").extract().path("items[0].id");
        admin.request().get(hook).then().body("active", equalTo(false), "gone", equalTo(true));
        admin.request().post(hook + "/deliveries/" + test + "/send").then().statusCode(202);
        awaitNewest("FAILED")
                .body("items[0].attempts[1].detail", equalTo("The webhook is switched off"));
        assertThat(chat.requests()).isEqualTo(1);

        chat.becomes(State.OPEN);
        change(Map.of("url", masked, "events", EVENTS)).body("gone", equalTo(false));
        chat.await("Test message");
    }

    @Test
    void allMessagesWaitAsLongAsTheChatAsks() {
        Instant inAnHour = Events.inHours(1);
        String masked = add(WebhookFormat.DISCORD, State.LIMITED);
        awaitPostponed(inAnHour);

        change(Map.of("url", masked, "events", EVENTS)).statusCode(200);

        awaitPostponed(inAnHour);
        deliveries().body("items", hasSize(2), "items[0].attempts", hasSize(0));
        assertThat(chat.requests()).isEqualTo(1);
    }

    @Test
    void aChatLearnsWhyAVoteHasFailed() {
        chat = new FakeChat(WebhookFormat.SLACK);
        post(Map.of("format", "SLACK", "events", List.of("proposal.canceled.v1"))).statusCode(201);
        String cause = new Phrases().text(Language.EN, "failure.nodes");

        events.proposals().publishedByToken(proposal, space.id(), admin.userId(), "A grant");
        events.proposals().canceled(proposal, space.id(), new UUID(0, 0), cause);

        assertThat(chat.await("Canceled: A grant").text()).contains(cause);
    }

    @Test
    void aMessageThatDiscordLosesIsTriedAgain() {
        add(WebhookFormat.DISCORD, State.LOSING);

        awaitNewest("FAILED").body("items[0].attempts.result", contains("UNSURE", "UNSURE"));
    }

    @Test
    void withoutAFormatThereIsNoMaskNoTestAndNoPause() {
        chat = new FakeChat(WebhookFormat.DISCORD);
        chat.becomes(State.LIMITED);
        hook =
                path()
                        + "/"
                        + post(Map.of())
                                .body("url", equalTo(chat.url()), "format", equalTo("JSON"))
                                .extract()
                                .path("id");

        events.proposals().concluded(proposal, space.id(), "DEFEATED");

        awaitNewest("FAILED").body("items.event", contains("proposal.concluded.v1"));
    }

    @Test
    void aBadFieldIsNamed() {
        chat = new FakeChat(WebhookFormat.SLACK);

        refuse("format", Map.of("format", "TELEGRAM"));
        refuse("locale", Map.of("format", "SLACK", "locale", "tlh"));
        refuse("url", Map.of("format", "SLACK", "url", chat.host() + "/***wxyz"));
        refuse("events", Map.of("format", "SLACK", "events", List.of("membership.changed.v1")));
    }

    private void refuse(String field, Map<String, Object> fields) {
        post(fields).statusCode(400).body("errors[0].field", equalTo(field));
    }

    /** Returns the address as the response has it. */
    private String add(WebhookFormat format, State state) {
        chat = new FakeChat(format);
        chat.becomes(state);
        JsonPath added = post(Map.of("format", format)).statusCode(201).extract().jsonPath();
        hook = path() + "/" + added.getString("id");
        return added.getString("url");
    }

    private ValidatableResponse post(Map<String, Object> fields) {
        Map<String, Object> body = new HashMap<>(Map.of("url", chat.url(), "events", EVENTS));
        body.putAll(fields);
        return admin.request().body(body).post(path()).then();
    }

    private ValidatableResponse change(Map<String, Object> body) {
        return admin.request().header("If-Match", "*").body(body).put(hook).then();
    }

    private ValidatableResponse awaitNewest(String state) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> deliveries().body("items[0].state", equalTo(state)));
        return deliveries();
    }

    private void awaitPostponed(Instant until) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        Instant.parse(
                                        deliveries()
                                                .extract()
                                                .jsonPath()
                                                .getString("items[0].nextAttemptAt"))
                                .isAfter(until));
    }

    private ValidatableResponse deliveries() {
        return admin.request().get(hook + "/deliveries").then().statusCode(200);
    }

    private String path() {
        return "/api/v1/spaces/" + space.id() + "/webhooks";
    }
}
