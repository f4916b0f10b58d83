package com.rechain.dao.proposal.meeting;

import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A space with one meeting, which tests hold over HTTP. They also play the part of voting-service.
 */
public final class Club {

    /** Paths into the JSON of the meeting. */
    public static final String FEE = "items[1]";

    public static final String ELECTION = "items[2]";

    public final FakeSpace space;
    public final UUID admin;
    public final UUID chair;
    public final UUID secretary;
    public final UUID member;

    private final Map<String, Object> plan = new HashMap<>();
    private UUID id = Ids.BEFORE_ALL;

    public Club(FakeSpace space) {
        this.space = space;
        admin = space.aMember("ADMIN", 1);
        chair = space.aMember(1);
        secretary = space.aMember(1);
        member = space.aMember(1);
        with("spaceId", space.id()).with("title", "General meeting").with("form", "HYBRID");
        with("startsAt", inDays(21).toString()).with("place", "Boathouse, upstairs");
        with("joining", "Dial 4711").with("proxyLimit", 2).with("paper", true);
        with("officers", Map.of("chairId", chair, "secretaryId", secretary));
        with("quorum", Map.of("base", "PRESENT", "comparison", "GE", "amount", "3"));
        with(
                "items",
                List.of(
                        Map.of("title", "Welcome", "heading", true),
                        Map.of("title", "The fee", "body", "The fee is 60."),
                        Map.of(
                                "title",
                                "The auditor",
                                "system",
                                "approval",
                                "choices",
                                List.of("X", "Y", "Z"),
                                "rules",
                                Map.of("method", Map.of("seats", "1"), "ties", "RUNOFF"))));
    }

    public Club with(String field, Object value) {
        plan.put(field, value);
        return this;
    }

    Club postal() {
        plan.remove("startsAt");
        return with("form", "POSTAL").with("endsAt", inDays(7).toString());
    }

    Map<String, Object> plan() {
        return plan;
    }

    ValidatableResponse create() {
        return as(admin).body(plan).post(MeetingRouteSteps.PATH).then();
    }

    public Club drafted() {
        id = UUID.fromString(create().statusCode(201).extract().path("id"));
        return this;
    }

    public Club noticed() {
        drafted().notice().statusCode(200);
        return this;
    }

    /** From now on, this is the rehearsal that the secretary has begun. */
    Club rehearsed() {
        id =
                UUID.fromString(
                        send(secretary, "POST", "/copies", Map.of("kind", "REHEARSAL"))
                                .statusCode(201)
                                .extract()
                                .path("id"));
        return this;
    }

    ValidatableResponse notice() {
        return as(admin).post(path() + "/notice").then();
    }

    public UUID id() {
        return id;
    }

    public String path() {
        return MeetingRouteSteps.PATH + "/" + id;
    }

    ValidatableResponse send(UUID by, String method, String route, Map<String, ?> body) {
        return as(by).body(body).request(method, path() + route).then();
    }

    /** The meeting as it is stored now. */
    JsonPath stored() {
        return internal()
                .get("/internal/v1/meetings/" + id)
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }

    Map<String, Object> amendment(String body) {
        JsonPath meeting = stored();
        return new HashMap<>(
                Map.of(
                        "itemId",
                        meeting.getString(FEE + ".id"),
                        "baseHash",
                        meeting.getString(FEE + ".text.hash"),
                        "body",
                        body));
    }

    /** The member proposes another text for the fee. */
    public UUID amend(String body) {
        return UUID.fromString(
                send(member, "POST", "/amendments", amendment(body))
                        .statusCode(200)
                        .extract()
                        .path(FEE + ".amendments[-1].id"));
    }

    ValidatableResponse decide(String amendment, String decision) {
        JsonPath meeting = stored();
        return send(
                chair,
                "POST",
                "/amendments/" + meeting.getString(amendment + ".id") + "/decision",
                Map.of(
                        "decision",
                        decision,
                        "textHash",
                        meeting.getString(amendment + ".text.hash"),
                        "reason",
                        "It is beyond the notice."));
    }

    /** The chair opens a first vote, unless {@code fields} say otherwise. */
    public ValidatableResponse open(String subject, Map<String, ?> fields) {
        JsonPath meeting = stored();
        Map<String, Object> opening =
                new HashMap<>(Map.of("by", chair, "kind", "FIRST", "excluded", List.of()));
        opening.put("subjectId", meeting.getString(subject + ".id"));
        opening.put("textHash", meeting.getString(subject + ".text.hash"));
        opening.put("knownVotes", Collections.frequency(meeting.getList("steps.kind"), "OPENED"));
        opening.putAll(fields);
        return tell("/votes", opening);
    }

    UUID opened(String subject, String kind) {
        return UUID.fromString(
                open(subject, Map.of("kind", kind))
                        .statusCode(200)
                        .extract()
                        .path("publication.proposalId"));
    }

    ValidatableResponse decided(UUID vote, String outcome) {
        return tell(
                        "/results",
                        Map.of(
                                "proposalId",
                                vote,
                                "outcome",
                                outcome,
                                "result",
                                Map.of("scores", List.of())))
                .statusCode(200);
    }

    ValidatableResponse tell(String route, Map<String, ?> body) {
        return internal().body(body).post("/internal/v1/meetings/" + id + route).then();
    }

    /** Waits for an event, and checks it against its schema. */
    static void assertSent(String type, UUID key) {
        EventContract.assertKept(
                type,
                new KafkaProbe(SharedBacking.get()).await("proposal-events", type, key).value());
    }

    static void assertConflict(ValidatableResponse response, String code) {
        response.statusCode(409).body("code", equalTo(code));
    }

    static void assertInvalid(ValidatableResponse response, String field, String rule) {
        response.statusCode(400)
                .body("errors.field", contains(field))
                .body("errors.rule", contains(rule));
    }

    static RequestSpecification internal() {
        return given().contentType(ContentType.JSON)
                .header(
                        InternalOnly.SECRET_HEADER,
                        SharedBacking.get().secrets().value("internal"));
    }
}
