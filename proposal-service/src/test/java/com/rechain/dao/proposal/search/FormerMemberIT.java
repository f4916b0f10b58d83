package com.rechain.dao.proposal.search;

import static com.rechain.dao.proposal.Fixture.BODY;
import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.PROPOSALS;
import static com.rechain.dao.proposal.Fixture.TITLE;
import static com.rechain.dao.proposal.Fixture.aPublished;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.inDays;
import static com.rechain.dao.proposal.Fixture.now;

import com.rechain.dao.proposal.meeting.Club;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.test.contract.PrivateSpaceRule;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Former members of a private space see none of its proposals. */
@QuarkusTest
class FormerMemberIT {
    private static final String MEETINGS = MeetingRouteSteps.PATH;
    private static final String MEETING = MEETINGS + "/{id}";
    private static final String AMENDMENT = MEETING + "/amendments/{amendmentId}";
    private static final String REASON = "{\"reason\":\"It is not needed any more.\"}";
    private static final String DRAFT =
            "{\"spaceId\":\"{space}\",\"title\":\"%s\",\"body\":\"%s\",\"system\":\"basic\",\"endsAt\":\"%s\"}"
                    .formatted(TITLE, BODY, inDays(1));

    FakeUserService users;

    private static PrivateSpaceRule ofProposals() {
        return PrivateSpaceRule.of("proposal-service")
                .hides(
                        "GET " + PROPOSALS + "?spaceId={space}",
                        "GET " + PROPOSALS + "/webhook-key?spaceId={space}",
                        "GET " + PROPOSALS + "/calendar?spaceId={space}",
                        "POST " + PROPOSALS + "/calendar/address?spaceId={space}",
                        "GET " + PROPOSALS + "/moderation-log?spaceId={space}",
                        "GET " + PROPOSALS + "/reports?spaceId={space}",
                        "GET " + PROPOSALS + "/muted-members?spaceId={space}",
                        "DELETE " + PROPOSALS + "/muted-members/{userId}?spaceId={space}",
                        "GET " + PROPOSAL,
                        "GET " + PROPOSAL + "/discussion",
                        "GET " + PROPOSAL + "/comments/{commentId}/revisions",
                        "GET " + PROPOSAL + "/rules",
                        "GET " + PROPOSAL + "/versions",
                        "GET " + PROPOSAL + "/comments",
                        "GET " + PROPOSAL + "/execution",
                        "GET " + PROPOSAL + "/sign",
                        "POST " + PROPOSAL + "/sign",
                        "DELETE " + PROPOSAL + "/sign",
                        "POST " + PROPOSAL + "/publish",
                        "POST " + PROPOSAL + "/execute",
                        "DELETE " + PROPOSAL,
                        "DELETE " + PROPOSAL + "/comments/{commentId}")
                .hidesWith(DRAFT, "POST " + PROPOSALS)
                .hidesWith("{\"title\":\"Another title\"}", "PATCH " + PROPOSAL)
                .hidesWith("{\"body\":\"I agree.\"}", "POST " + PROPOSAL + "/comments")
                .hidesWith("{\"note\":\"Done.\"}", "POST " + PROPOSAL + "/actions/{position}/done")
                .hidesWith("{\"body\":\"What for?\"}", "PUT " + PROPOSAL + "/comments/{commentId}")
                .hidesWith(REASON, "POST " + PROPOSAL + "/comments/{commentId}/report")
                .hidesWith(REASON, "POST " + PROPOSAL + "/comments/{commentId}/hide")
                .hidesWith(REASON, "POST " + PROPOSAL + "/comments/{commentId}/show")
                .hidesWith(REASON, "POST " + PROPOSAL + "/comments/{commentId}/dismiss-reports")
                .hidesWith(REASON, "POST " + PROPOSAL + "/discussion/close")
                .hidesWith(REASON, "POST " + PROPOSAL + "/discussion/open")
                .hidesWith(
                        "{\"reason\":\"Insults\",\"until\":\"%s\"}".formatted(inDays(1)),
                        "PUT " + PROPOSALS + "/muted-members/{userId}?spaceId={space}")
                // Its own test says when the address stops working.
                .doesNotConcern("GET " + PROPOSALS + "/calendar/{key}")
                .hidesWith(REASON, "POST " + PROPOSAL + "/veto")
                .hidesWith(REASON, "POST " + PROPOSAL + "/cancel");
    }

    private static PrivateSpaceRule withMeetings(PrivateSpaceRule rule) {
        return rule.hides("GET " + MEETINGS + "?spaceId={space}")
                .hidesWith("{\"spaceId\":\"{space}\"}", "POST " + MEETINGS)
                .hides(
                        "GET " + MEETING,
                        "GET " + MEETING + "/calendar",
                        "DELETE " + MEETING,
                        "POST " + MEETING + "/notice",
                        "DELETE " + AMENDMENT)
                .hidesWith("{}", "PUT " + MEETING)
                .hidesWith("{}", "POST " + MEETING + "/corrections")
                .hidesWith("{\"kind\":\"SECOND_MEETING\"}", "POST " + MEETING + "/copies")
                .hidesWith("{}", "PUT " + MEETING + "/officers")
                .hidesWith("{}", "POST " + MEETING + "/items")
                .hidesWith("{}", "PATCH " + MEETING + "/notes")
                .hidesWith(REASON, "POST " + MEETING + "/cancel")
                .hidesWith("{\"moverId\":\"{userId}\"}", "POST " + MEETING + "/amendments")
                .hidesWith("{}", "PUT " + AMENDMENT)
                .hidesWith("{}", "POST " + AMENDMENT + "/decision");
    }

    @Test
    void everyOperationSaysHowItTreatsPrivateSpaces() {
        withMeetings(ofProposals()).assertComplete();
    }

    @Test
    void formerMembersFindNothing() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID author = space.aMember(5);
        UUID member = space.aMember(1);
        UUID former = space.aMember(1);
        UUID id = aPublished(space.id(), author);
        String comment = comment(former, id);

        space.remove(former);

        ofProposals()
                .assertKept(
                        () -> by(former),
                        () -> by(member),
                        Map.of(
                                "space",
                                space.id(),
                                "id",
                                id,
                                "commentId",
                                comment,
                                "position",
                                0,
                                "userId",
                                author));
    }

    @Test
    void formerOfficersFindNoMeeting() {
        FakeSpace space = users.aSpace("PRIVATE");
        UUID member = space.aMember(1);
        Club club = new Club(space).noticed();
        UUID amendment = club.amend("The fee is 50.");

        space.remove(club.chair);

        withMeetings(PrivateSpaceRule.of("proposal-service"))
                .assertKept(
                        () -> by(club.chair),
                        () -> by(member),
                        Map.of(
                                "space",
                                space.id(),
                                "id",
                                club.id(),
                                "amendmentId",
                                amendment,
                                "userId",
                                club.member));
    }

    private static String comment(UUID author, UUID proposal) {
        return as(author)
                .body(Map.of("body", "What for?"))
                .post(PROPOSAL + "/comments", proposal)
                .then()
                .statusCode(201)
                .extract()
                .path("id");
    }

    private static RequestSpecification by(UUID user) {
        return as(user).header("Freshness-Token", now()).header("If-Match", "*");
    }
}
