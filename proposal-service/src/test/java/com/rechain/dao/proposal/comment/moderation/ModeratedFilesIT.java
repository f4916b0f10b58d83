package com.rechain.dao.proposal.comment.moderation;

import static com.rechain.dao.proposal.Fixture.BODY;
import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.SampleFileKeys;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files disappear with the comment that shows them, unless other texts need them. */
@QuarkusTest
class ModeratedFilesIT {
    private static final String COMMENTS = PROPOSAL + "/comments";
    private static final String COMMENT = COMMENTS + "/{commentId}";
    private static final Map<String, String> REASON = Map.of("reason", "It shows a neighbour.");

    FakeUserService users;
    BackingServices backing;
    @Inject ObjectMapper json;

    private final FakeServiceEvents events = new FakeServiceEvents();
    private final FileKey roof = SampleFileKeys.picture();
    private final FileKey neighbour = SampleFileKeys.picture();
    private FakeSpace space;
    private UUID member;
    private UUID moderator;
    private UUID proposal;

    @BeforeEach
    void aProposalWithAPicture() {
        space = users.aSpace();
        member = space.aMember(1);
        moderator = space.aMember("MODERATOR", 1);
        UUID author = space.aMember(5);
        proposal = proposes(author, roof);
        publish(author, proposal);
    }

    @Test
    void aHiddenCommentNamesTheFilesThatOnlyItShows() {
        String comment = shows(roof, neighbour);

        moderates(comment, "hide");

        assertThat(filesOf("COMMENT_HIDDEN", 1)).containsExactly(List.of(neighbour.hash()));
    }

    @Test
    void theLastHiddenCommentWithAFileNamesIt() {
        String first = shows(neighbour);
        String second = shows(neighbour);

        moderates(first, "hide");
        moderates(second, "hide");
        moderates(first, "show");

        assertThat(filesOf("COMMENT_HIDDEN", 2))
                .containsExactly(List.of(), List.of(neighbour.hash()));
        assertThat(filesOf("COMMENT_SHOWN", 1)).containsExactly(List.of(neighbour.hash()));
    }

    @Test
    void draftsAndOtherSpacesDoNotKeepAFileInView() {
        String comment = shows(neighbour);
        proposes(space.aMember(5), neighbour);
        FakeSpace elsewhere = users.aSpace();
        UUID founder = elsewhere.aMember(5);
        Map<String, Object> draft = draft(elsewhere.id());
        draft.put("body", BODY + shown(neighbour));
        publish(founder, created(founder, draft));

        as(moderator).delete(COMMENT, proposal, comment).then().statusCode(204);

        assertThat(filesOf("COMMENT_TAKEN_DOWN", 1)).containsExactly(List.of(neighbour.hash()));
    }

    @Test
    void theLogSaysWhichFileWasRemoved() {
        events.fileRemoved(neighbour, space.id(), moderator, "It shows a neighbour.");

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        given().header("Freshness-Token", now())
                                .get(PROPOSALS + "/moderation-log?spaceId={space}", space.id())
                                .then()
                                .body("items.action", contains("FILE_REMOVED"))
                                .body("items[0].fileKey", equalTo(neighbour.toString()))
                                .body("items[0].moderatorId", equalTo(moderator.toString()))
                                .body("items[0].reason", equalTo("It shows a neighbour.")));
        assertThat(filesOf("FILE_REMOVED", 1)).containsExactly(List.of());
    }

    @Test
    void aRemovedFileIsLoggedWithThePublishedProposalThatHadIt() {
        UUID author = space.aMember(5);
        UUID published = proposes(author, neighbour);
        publish(author, published);
        proposes(author, neighbour);

        events.fileRemoved(neighbour, space.id(), moderator, "Outdated.");

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        given().header("Freshness-Token", now())
                                .get(PROPOSALS + "/moderation-log?spaceId={space}", space.id())
                                .then()
                                .body("items.proposalId", contains(published.toString())));
    }

    private UUID proposes(UUID author, FileKey picture) {
        Map<String, Object> draft = draft(space.id());
        draft.put("body", BODY + shown(picture));
        return created(author, draft);
    }

    private String shows(FileKey... pictures) {
        StringBuilder text = new StringBuilder();
        List.of(pictures).forEach(picture -> text.append(shown(picture)));
        return as(member)
                .body(Map.of("body", text.toString()))
                .post(COMMENTS, proposal)
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private static String shown(FileKey picture) {
        return "![A picture](/images/%s)".formatted(picture);
    }

    private void moderates(String comment, String action) {
        as(moderator)
                .body(REASON)
                .post(COMMENT + "/" + action, proposal, comment)
                .then()
                .statusCode(204);
    }

    /** The files in the first {@code count} events of the space about {@code action}. */
    private List<List<String>> filesOf(String action, int count) {
        return new KafkaProbe(backing)
                        .await(
                                "proposal-events",
                                event ->
                                        KafkaProbe.type(event).equals("moderation.acted.v1")
                                                && space.id().toString().equals(event.key())
                                                && event.value().contains(action),
                                count)
                        .stream()
                        .map(event -> files(event.value()))
                        .toList();
    }

    private List<String> files(String payload) {
        EventContract.assertKept("moderation.acted.v1", payload);
        return StreamSupport.stream(read(payload).path("fileKeys").spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    private JsonNode read(String payload) {
        try {
            return json.readTree(payload);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }
}
