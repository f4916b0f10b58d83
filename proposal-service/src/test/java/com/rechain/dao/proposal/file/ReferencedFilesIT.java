package com.rechain.dao.proposal.file;

import static com.rechain.dao.proposal.Fixture.BODY;
import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.proposal.meeting.Club;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.SampleFileKeys;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files are in use as long as a wording of a proposal or comment refers to them. */
@QuarkusTest
class ReferencedFilesIT {
    private static final String COMMENTS = PROPOSAL + "/comments";
    private static final String COMMENT = COMMENTS + "/{commentId}";
    private static final int LONGEST_COMMENT = 5_000;

    FakeUserService users;
    BackingServices backing;

    private final FileKey picture = SampleFileKeys.picture();
    private final FileKey document = SampleFileKeys.document();
    private UUID author;
    private UUID proposal;

    @BeforeEach
    void aDraftWithAPicture() {
        FakeSpace space = users.aSpace();
        author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());
        draft.put("body", BODY + "\n\n" + shown(picture));
        proposal = created(author, draft);
    }

    @Test
    void everyWordingOfAProposalKeepsItsFiles() {
        edits(Map.of("body", "The plan is here: " + linked(document) + ". " + BODY));

        assertThat(used(picture, document)).containsExactlyInAnyOrder(picture, document);
    }

    @Test
    void descriptionsOfActionsCanHaveFilesToo() {
        String description = "Sign this contract:\n" + linked(document);

        edits(Map.of("actions", List.of(Map.of("kind", "MANUAL", "description", description))));

        assertThat(used(picture, document)).containsExactlyInAnyOrder(picture, document);
    }

    @Test
    void aMeetingKeepsTheFilesOfItsItemsUntilItIsDiscarded() {
        Club club =
                new Club(users.aSpace())
                        .with(
                                "items",
                                List.of(Map.of("title", "Accounts", "body", linked(document))))
                        .drafted();
        assertThat(used(document)).containsExactly(document);

        as(club.admin).delete(club.path()).then().statusCode(204);

        assertThat(used(document)).isEmpty();
    }

    @Test
    void aDiscardedDraftKeepsNoFiles() {
        as(author).header("If-Match", "*").delete(PROPOSAL, proposal).then().statusCode(204);

        assertThat(used(picture)).isEmpty();
    }

    @Test
    void aCommentKeepsTheFilesOfItsEarlierTextsUntilItIsErased() {
        publish(author, proposal);
        FileKey first = SampleFileKeys.picture();
        String comment = says(shown(first)).statusCode(201).extract().path("id");
        as(author)
                .header("If-Match", "*")
                .body(Map.of("body", linked(document)))
                .put(COMMENT, proposal, comment)
                .then()
                .statusCode(200);
        assertThat(used(first, document)).containsExactlyInAnyOrder(first, document);

        as(author).delete(COMMENT, proposal, comment).then().statusCode(204);

        assertThat(used(first, document, picture)).containsExactly(picture);
    }

    @Test
    void aTextIsStoredWithItsLastKeyOrRefused() {
        publish(author, proposal);
        FileKey last = SampleFileKeys.picture();
        String longest = "x".repeat(LONGEST_COMMENT - shown(last).length());

        says("x" + longest + shown(last)).statusCode(400);
        assertThat(used(last)).isEmpty();

        says(longest + shown(last)).statusCode(201).body("body", equalTo(longest + shown(last)));
        assertThat(used(last)).containsExactly(last);
    }

    @Test
    void onlyServicesCanAskAndForAtMost500Files() {
        asks("wrong", List.of(picture.hash())).statusCode(404);
        String secret = backing.secrets().value("internal");
        asks(secret, Collections.nCopies(501, picture.hash())).statusCode(400);
        asks(secret, List.of("roof.jpeg")).statusCode(400);
        asks(secret, List.of()).statusCode(200).body("used.size()", equalTo(0));
    }

    private void edits(Map<String, ?> patch) {
        as(author)
                .header("If-Match", "*")
                .body(patch)
                .patch(PROPOSAL, proposal)
                .then()
                .statusCode(200);
    }

    private ValidatableResponse says(String text) {
        return as(author).body(Map.of("body", text)).post(COMMENTS, proposal).then();
    }

    /** Those of {@code files} that are in use. */
    private List<FileKey> used(FileKey... files) {
        List<String> hashes = List.of(files).stream().map(FileKey::hash).toList();
        List<String> used =
                asks(backing.secrets().value("internal"), hashes)
                        .statusCode(200)
                        .extract()
                        .path("used");
        return List.of(files).stream().filter(file -> used.contains(file.hash())).toList();
    }

    private static ValidatableResponse asks(String secret, List<String> hashes) {
        return given().header("Dao-Internal-Secret", secret)
                .contentType("application/json")
                .body(Map.of("keys", hashes))
                .post("/internal/file-references")
                .then();
    }

    private static String shown(FileKey picture) {
        return "![The roof](/images/%s)".formatted(picture);
    }

    private static String linked(FileKey document) {
        return "[plan.pdf](/files/%s)".formatted(document);
    }
}
