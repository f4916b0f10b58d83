package com.rechain.dao.voting.support;

import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.MeetingRules;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeMeeting;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.voting.log.store.LogRecordRows;
import io.restassured.response.ValidatableResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A meeting with a chair and a secretary, who weigh 1 each. It is held over HTTP. */
public final class Hall {
    public final FakeSpace space;
    public final FakeMeeting meeting;
    public final VoterClient chair;
    public final VoterClient secretary;

    public Hall(FakeProposalService proposals, FakeSpace space, String form) {
        this.space = space;
        chair = member(1);
        secretary = member(1);
        meeting = proposals.meetings().notice(space.id(), form, chair.userId(), secretary.userId());
    }

    public VoterClient member(long weight) {
        return VoterClient.of(space.aMember(weight));
    }

    /** The same member with only the meeting's link. */
    public VoterClient byLink(VoterClient member) {
        return new VoterClient(
                member.userId(),
                TestTokens.ofMeetingLink(member.userId(), space.id(), meeting.id()));
    }

    /** Replaces fields of the meeting's details. */
    public Hall with(String details) {
        meeting.json()
                .withObjectProperty("details")
                .setAll((ObjectNode) StrictJson.parse(details).orElseThrow());
        meeting.markChanged();
        return this;
    }

    public UUID motion() {
        return motion("{}");
    }

    public UUID motion(String partialRules) {
        Rules rules = rules(partialRules);
        return meeting.item(
                "A motion", List.of("For", "Against", "Abstain"), rules.canonical(), rules.hash());
    }

    public UUID amendment(UUID itemId) {
        Rules rules = rules("{}");
        return meeting.amendment(itemId, "Fifty", rules.canonical(), rules.hash());
    }

    public String path(String rest) {
        return "/api/v1/meetings/" + meeting.id() + "/floor" + rest;
    }

    public ValidatableResponse get(VoterClient caller, String rest) {
        return caller.with().get(path(rest)).then();
    }

    public ValidatableResponse post(VoterClient caller, String rest, Map<String, ?> body) {
        return caller.with().body(body).post(path(rest)).then();
    }

    public ValidatableResponse put(VoterClient caller, String rest, Map<String, ?> body) {
        return caller.with().body(body).put(path(rest)).then();
    }

    /** Lets the secretary enter a line. */
    public ValidatableResponse enter(String kind, VoterClient member) {
        return post(secretary, "/journal", Map.of("kind", kind, "memberId", member.userId()));
    }

    public void checkIn(VoterClient... members) {
        for (VoterClient member : members) {
            enter("IN", member).statusCode(200);
        }
    }

    public ValidatableResponse proxy(VoterClient giver, VoterClient holder) {
        return put(giver, "/me/proxy", Map.of("holderId", holder.userId()));
    }

    public Proposal open(UUID subjectId, VoterClient... excluded) {
        return vote(
                post(
                                chair,
                                "/votes",
                                Map.of(
                                        "subjectId",
                                        subjectId,
                                        "excluded",
                                        Stream.of(excluded).map(VoterClient::userId).toList()))
                        .statusCode(200)
                        .body("vote.phase", equalTo("ACTIVE"))
                        .extract()
                        .path("vote.proposalId"));
    }

    /** Names a vote in requests. Only its id and its space are true. */
    public Proposal vote(String proposalId) {
        return new Proposal(
                UUID.fromString(proposalId),
                space.id(),
                rules("{}"),
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    /** Sends {@code close} or {@code extension}. */
    public static ValidatableResponse move(
            VoterClient caller, Proposal vote, String act, Map<String, ?> body) {
        return caller.with().body(body).post("/api/v1/proposals/{id}/" + act, vote.id()).then();
    }

    public static Instant endOf(ValidatableResponse moved) {
        return Instant.parse(moved.statusCode(200).extract().path("endsAt"));
    }

    /** Closes a vote without paper, and waits for its result. */
    public void count(Proposal vote, MovableClock clock, Votes votes) {
        clock.stopAt(endOf(move(chair, vote, "close", Map.of())).plusSeconds(3));
        votes.close(vote);
        clock.run();
    }

    /** The log's records of a kind, under the id of a meeting or a vote. */
    public static List<JsonNode> logged(Primary primary, UUID id, VoteRecord.Kind kind) {
        return primary.call(connection -> LogRecordRows.documents(connection, id, kind)).stream()
                .map(text -> StrictJson.parse(text).orElseThrow())
                .toList();
    }

    private Rules rules(String partial) {
        return MeetingRules.ofItem(
                Rules.parseWithDefaults(SystemName.BASIC, StrictJson.parse(partial).orElseThrow())
                        .orElseThrow(),
                true,
                meeting.json().at("/details/proxyLimit").asLong());
    }
}
