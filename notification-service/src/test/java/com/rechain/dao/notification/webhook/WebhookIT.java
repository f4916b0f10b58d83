package com.rechain.dao.notification.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.platform.background.webhook.WebhookKeys;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.WebhookReceiver;
import com.rechain.dao.test.fake.WebhookReceiver.Received;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Webhooks of a space: who may manage them, what they receive, and what happens if they fail. */
@QuarkusTest
class WebhookIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SECRET = "a secret of thirty-two characters or more";

    FakeUserService users;

    private final WebhookReceiver receiver = new WebhookReceiver();
    private final UUID proposal = UUID.randomUUID();
    private FakeSpace space;
    private Inbox admin;
    private final Events events = new Events();

    @BeforeEach
    void aSpaceWithAnAdmin() {
        space = users.aSpace();
        admin = new Inbox(space.aMember("ADMIN", 1));
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    @Test
    void chosenEventsArriveSignedAndOnce() throws GeneralSecurityException {
        add("proposal.started.v1");
        UUID started = events.proposals().started(proposal, space.id(), Events.now());
        events.proposals().started(started, proposal, space.id(), Events.now());
        events.proposals().concluded(proposal, space.id(), "SUCCEEDED");
        events.proposals().started(proposal, space.id(), Events.now());

        Awaitility.await().atMost(LIMIT).until(() -> receiver.received().size() >= 2);
        assertThat(receiver.received()).hasSize(2);
        Received first = receiver.received().getFirst();
        JsonPath body = JsonPath.from(first.body());
        assertThat(body.getString("event")).isEqualTo("proposal.started.v1");
        assertThat(body.getString("spaceId")).isEqualTo(space.id().toString());
        assertThat(body.getString("data.proposalId")).isEqualTo(proposal.toString());
        assertThat(body.getString("deliveryId")).isEqualTo(first.header("Dao-Delivery"));
        assertThat(first.header("Dao-Signature")).isEqualTo("v1=" + signature(first));
    }

    @Test
    void aFailedDeliveryIsLoggedAndCanBeSentAgain() {
        String webhook = add("proposal.started.v1");
        receiver.answersWith(500);
        events.proposals().started(proposal, space.id(), Events.now());

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() ->
                        deliveries(webhook)
                                .body("items", hasSize(1))
                                .body("items[0].state", equalTo("FAILED")));
        String delivery =
                deliveries(webhook)
                        .body("items[0].attempts.result", equalTo(List.of("UNSURE", "UNSURE")))
                        .body("items[0].attempts[1].detail", equalTo("HTTP 500 thanks"))
                        .extract()
                        .path("items[0].id");

        receiver.answersWith(200);
        admin.request()
                .post(path() + "/{webhook}/deliveries/{delivery}/send", webhook, delivery)
                .then()
                .statusCode(202);

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() ->
                        deliveries(webhook)
                                .body("items[0].state", equalTo("DONE"))
                                .body("items[0].attempts", hasSize(3)));
        assertThat(receiver.received())
                .extracting(Received::body)
                .containsOnly(receiver.received().getFirst().body());
    }

    @Test
    void theWebhooksOfARemovedAdminArePausedAndStaySo() {
        String kept = add("membership.changed.v1");
        UUID removed = space.aMember("ADMIN", 1);
        admin = new Inbox(removed);
        String paused = add("membership.changed.v1");

        events.spaces().excluded(space.id(), removed);
        events.spaces().membership(space.id(), removed, "ADMIN", "ACTIVE");

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() -> deliveries(kept).body("items", hasSize(1)));
        deliveries(paused).body("items", hasSize(0));
        admin.request().get(path() + "/" + paused).then().body("active", equalTo(false));
    }

    @Test
    void aRefusalIsNotTriedAgain() {
        String webhook = add("proposal.started.v1");
        receiver.answersWith(410);

        events.proposals().started(proposal, space.id(), Events.now());

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(() ->
                        deliveries(webhook)
                                .body("items[0].state", equalTo("FAILED"))
                                .body("items[0].attempts.result", equalTo(List.of("REFUSED"))));
        admin.request().get(path() + "/" + webhook).then().body("active", equalTo(true));
    }

    @Test
    void onlyAdminsManageWebhooks() {
        String webhook = add("proposal.started.v1");
        Inbox member = new Inbox(space.aMember(1));
        Inbox stranger = new Inbox(UUID.randomUUID());
        FakeSpace hidden = users.aSpace("PRIVATE");

        member.request().get(path()).then().statusCode(403);
        member.request().delete(path() + "/" + webhook).then().statusCode(403);
        stranger.request().get(path()).then().statusCode(403);
        stranger.request().get("/api/v1/spaces/{id}/webhooks", hidden.id()).then().statusCode(404);
        users.startOutage();
        try {
            admin.request().get(path()).then().statusCode(503);
        } finally {
            users.clearFaults();
        }
    }

    @Test
    void aWebhookCanBeChangedAndRemoved() {
        String webhook = add("proposal.started.v1");
        String one = path() + "/" + webhook;
        Map<String, Object> changed =
                Map.of(
                        "url",
                        receiver.url() + "/hook",
                        "events",
                        List.of("proposal.concluded.v1"),
                        "active",
                        false);

        admin.request().body(changed).put(one).then().statusCode(428);
        admin.request()
                .header("If-Match", "\"0\"")
                .body(changed)
                .put(one)
                .then()
                .statusCode(200)
                .header("ETag", "\"1\"")
                .body("active", equalTo(false));
        admin.request().header("If-Match", "\"0\"").body(changed).put(one).then().statusCode(412);
        admin.request().get(path()).then().body("items", hasSize(1));
        admin.request().delete(one).then().statusCode(204);
        admin.request().get(one).then().statusCode(404);
    }

    @Test
    void invalidWebhooksAreRefused() {
        refuse("http://example.org/hook", "proposal.started.v1", "url");
        refuse("https://user@example.org/hook", "proposal.started.v1", "url");
        refuse("https://example.org/hook", "proposal.imagined.v1", "events");
    }

    @Test
    void nothingOfARehearsalIsDelivered() {
        List<String> silent = List.of(add("proposal.published.v1"), add("proposal.canceled.v1"));
        String last = add("proposal.started.v1");

        events.meetings().rehearsed(proposal, space.id(), UUID.randomUUID());
        // Events of one proposal keep their order, so this one shows that all have arrived.
        events.proposals().started(proposal, space.id(), Events.now());

        Awaitility.await()
                .atMost(LIMIT)
                .untilAsserted(
                        () -> deliveries(last).body("items.state", equalTo(List.of("DONE"))));
        silent.forEach(webhook -> deliveries(webhook).body("items", hasSize(0)));
    }

    private void refuse(String url, String event, String field) {
        admin.request()
                .body(Map.of("url", url, "events", List.of(event)))
                .post(path())
                .then()
                .statusCode(400)
                .body("errors[0].field", equalTo(field));
    }

    private String add(String event) {
        return admin.request()
                .body(Map.of("url", receiver.url() + "/hook", "events", List.of(event)))
                .post(path())
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private ValidatableResponse deliveries(String webhook) {
        return admin.request().get(path() + "/" + webhook + "/deliveries").then().statusCode(200);
    }

    private String path() {
        return "/api/v1/spaces/" + space.id() + "/webhooks";
    }

    /** Computed as docs/formats/webhook.md says. */
    private String signature(Received received) throws GeneralSecurityException {
        String key = new WebhookKeys(Optional.of(SECRET)).of(space.id()).orElseThrow();
        String signed =
                String.join(
                        ".",
                        received.header("Dao-Delivery"),
                        received.header("Dao-Timestamp"),
                        received.body());
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key.getBytes(UTF_8), "HmacSHA256"));
        return HexFormat.of().formatHex(mac.doFinal(signed.getBytes(UTF_8)));
    }
}
