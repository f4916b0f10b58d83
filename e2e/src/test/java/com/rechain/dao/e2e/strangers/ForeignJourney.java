package com.rechain.dao.e2e.strangers;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.strangers.ForeignCaller.Answer;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Picture;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

/** One person signs in, proposes, watches, votes, reads, exports and uploads. */
record ForeignJourney(ForeignCaller person, String handle) {
    /** More than an account may have at a time. */
    private static final int AT_ONCE = 10;

    /** With all ways, more requests than an instance may have at a time. */
    private static final int ROUNDS = 5;

    static void walk(ForeignCaller anyone) {
        String handle = Community.freshHandle();
        String email = handle + "@example.org";
        anyone.send(
                        "POST",
                        "/auth/register",
                        Map.of(
                                "email",
                                email,
                                "handle",
                                handle,
                                "displayName",
                                handle,
                                "password",
                                Community.PASSWORD))
                .bytes();
        Answer session =
                anyone.send(
                        "POST",
                        "/auth/login",
                        Map.of("email", email, "password", Community.PASSWORD));
        new ForeignJourney(anyone.as(session.json().path("accessToken").asText()), handle).walk();
    }

    private void walk() {
        String space =
                person.send("POST", "/spaces", Map.of("slug", handle, "name", "A space"))
                        .json()
                        .path("id")
                        .asText();
        String proposal = propose(space);
        Answer live = person.get(proposal + "/stream");
        Waiting.until(live::soFar, events -> events.contains("\"ballots\":0"));

        person.send("PUT", proposal + "/ballot", Map.of("choice", Vote.FOR)).bytes();
        readMuch();
        upload(space);

        assertThat(live.text())
                .as("the stream, which ends with the vote")
                .contains("\"ballots\":1");
        Waiting.until(() -> person.get(proposal + "/result").outcome().join(), "200"::equals);
        assertThat(person.get(proposal + "/result").json().path("outcome").asText())
                .isEqualTo("SUCCEEDED");
        assertThat(person.get(proposal + "/ballots/export").text()).endsWith("\n").hasLineCount(2);
    }

    private String propose(String space) {
        Map<String, Object> draft =
                Map.of(
                        "spaceId",
                        space,
                        "title",
                        "Does every client work?",
                        "body",
                        "A body of at least fifty characters, as the limits of a proposal ask for it.",
                        "system",
                        "basic",
                        "rules",
                        Community.UNTIL_DECIDED,
                        "endsAt",
                        Instant.now().plus(Duration.ofHours(1)).toString());
        String proposal =
                "/proposals/" + person.send("POST", "/proposals", draft).json().path("id").asText();
        person.send("POST", proposal + "/publish", Map.of()).bytes();
        Waiting.until(() -> person.get(proposal).json().path("state").asText(), "ACTIVE"::equals);
        return proposal;
    }

    private void readMuch() {
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(Stream.generate(() -> person.get("/users/me")).limit(AT_ONCE).toList())
                    .allSatisfy(answer ->
                            assertThat(answer.json().path("handle").asText()).isEqualTo(handle));
        }
    }

    private void upload(String space) {
        Answer file =
                person.send(
                        "POST",
                        "/uploads?name=plan.png&spaceId=" + space,
                        "image/png",
                        Picture.drawn());
        assertThat(file.json().path("address").asText()).startsWith("/images/");
    }
}
