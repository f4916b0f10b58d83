package com.rechain.dao.e2e.access;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A space in which the people of a {@link Cast} have their roles, with a proposal that collects
 * signatures, an open vote and one that has ended. People ask to join it, or are invited.
 */
final class RoleSpace {
    // More than there are people who try to sign.
    private static final int SIGNATURES = 7;

    private static final String SETTINGS =
            """
            {
              "proposing": {"role": "MEMBER", "threshold": "0"},
              "signOffs": {"count": %d, "role": "MEMBER"},
              "timelock": {
                "challengeSeconds": 0,
                "minDelaySeconds": 0,
                "graceSeconds": 600,
                "vetoRoles": ["GUARDIAN"]
              },
              "onlyByProposal": false
            }
            """;

    private final Cast cast;
    private final String id;
    private final String receiver;
    private final String firstWebhook;
    private String signing = "";
    private String open = "";
    private String ended = "";
    private @Nullable RoleMeeting meeting;

    private RoleSpace(Cast cast, String id, String receiver) {
        this.cast = cast;
        this.id = id;
        this.receiver = receiver;
        firstWebhook = webhook("membership.changed.v1");
    }

    /**
     * Founds the space with all members. Those who are to be excluded are still members.
     *
     * @param receiver the address for its webhooks
     */
    static RoleSpace found(Cast cast, String visibility, String receiver) {
        String id =
                cast.owner()
                        .post(
                                "/spaces",
                                Map.of(
                                        "slug",
                                        Community.freshHandle(),
                                        "name",
                                        "A space",
                                        "visibility",
                                        visibility,
                                        "joining",
                                        "REQUEST"))
                        .text("id");
        RoleSpace space = new RoleSpace(cast, id, receiver);
        cast.people().values().forEach(space::admit);
        space.admit(cast.neighbour());
        space.admit(cast.bystander());
        // So the owner alone can decide a vote.
        space.putMember(cast.owner(), Map.of("role", "OWNER", "weight", "100"));
        space.set(SIGNATURES);
        space.signing = space.scheduled(cast.neighbour());
        space.set(0);
        return space;
    }

    /** Excludes those who are to be removed or banned, and then lets the members vote. */
    void exclude() {
        exclude(cast.as(Role.REMOVED));
        exclude(cast.as(Role.BANNED));
        ended = openVote(Map.of("rules", Community.UNTIL_DECIDED));
        open = openVote(Map.of());
        cast.voters().forEach(voter -> vote(voter, open));
        vote(cast.owner(), ended);
        Waiting.until(() -> cast.owner().get("/proposals/" + ended + "/result"), Reply::succeeded);
        awaitState(ended, "COMPLETED");
    }

    /** Waits until every service keeps those who were excluded out of this private space. */
    void awaitExclusions() {
        for (Role role : List.of(Role.REMOVED, Role.BANNED)) {
            for (String route :
                    List.of(path(""), "/proposals/" + open, "/proposals/" + open + "/tally")) {
                Waiting.until(
                        () -> cast.as(role).api().get(Person.path(route)),
                        reply -> reply.status() == 404);
            }
        }
    }

    /** Registers another person with this role in the space. */
    Person another(Role role) {
        Person person = Person.register(role);
        admit(person);
        exclude(person);
        return person;
    }

    private void admit(Person person) {
        switch (person.role()) {
            case ANONYMOUS, STRANGER, OPERATOR -> {}
            case INVITED -> invitation(person);
            case REMOVED, BANNED -> putMember(person, Map.of("role", "MEMBER"));
            case MEMBER, AUTHOR, MODERATOR, ADMIN, GUARDIAN, OWNER ->
                    putMember(person, Map.of("role", person.role()));
        }
    }

    private void exclude(Person person) {
        switch (person.role()) {
            case REMOVED ->
                    cast.owner()
                            .api()
                            .send(
                                    "DELETE",
                                    Person.path(path("/members/" + person.id())),
                                    Map.of("reason", "For a test"))
                            .orFail();
            case BANNED ->
                    cast.owner()
                            .post(
                                    path("/bans"),
                                    Map.of("userId", person.id(), "reason", "For a test"));
            case ANONYMOUS,
                    STRANGER,
                    INVITED,
                    MEMBER,
                    AUTHOR,
                    MODERATOR,
                    ADMIN,
                    GUARDIAN,
                    OWNER,
                    OPERATOR -> {}
        }
    }

    private void putMember(Person person, Map<String, ?> change) {
        cast.owner().api().put(Person.path(path("/members/" + person.id())), change).orFail();
    }

    private void set(int signatures) {
        cast.owner()
                .api()
                .with("If-Match", "*")
                .put(Person.path(path("/settings")), SETTINGS.formatted(signatures))
                .orFail();
    }

    /** The id of the invitation of a person. Inviting them again changes nothing. */
    String invitation(Person person) {
        return cast.owner().post(path("/invitations"), Map.of("userId", person.id())).text("id");
    }

    /** A new webhook for an event. */
    String webhook(String event) {
        return cast.owner()
                .post(path("/webhooks"), Map.of("url", receiver, "events", new String[] {event}))
                .text("id");
    }

    /** A draft whose vote begins tomorrow. */
    String draft(Person author) {
        Instant now = Instant.now();
        return draft(
                author,
                Map.of(
                        "startsAt",
                        now.plus(Duration.ofDays(1)).toString(),
                        "endsAt",
                        now.plus(Duration.ofDays(2)).toString()));
    }

    private String draft(Person author, Map<String, ?> fields) {
        Map<String, Object> content = new HashMap<>();
        content.put("spaceId", id);
        content.put("title", "Shall we do what the test asks?");
        content.put(
                "body",
                "A body of at least fifty characters, as the limits of a proposal ask for it.");
        content.put("system", "basic");
        content.putAll(fields);
        return author.post("/proposals", content).text("id");
    }

    /** A published proposal whose vote begins tomorrow. */
    String scheduled(Person author) {
        return publish(author, draft(author));
    }

    private String openVote(Map<String, ?> fields) {
        Map<String, Object> all = new HashMap<>(fields);
        all.put("endsAt", Instant.now().plus(Duration.ofHours(1)).toString());
        String proposal = publish(cast.owner(), draft(cast.owner(), all));
        awaitState(proposal, "ACTIVE");
        return proposal;
    }

    private static String publish(Person author, String draft) {
        author.post("/proposals/" + draft + "/publish", Map.of());
        return draft;
    }

    private static void vote(Person voter, String proposal) {
        voter.api()
                .put(Person.path("/proposals/" + proposal + "/ballot"), Map.of("choice", 1))
                .orFail();
    }

    private void awaitState(String proposal, String state) {
        Waiting.until(
                () -> cast.owner().get("/proposals/" + proposal),
                reply -> reply.text("state").equals(state));
    }

    /** The path of something in this space, as the table names it. */
    String path(String rest) {
        return "/spaces/" + id + rest;
    }

    /** Its meeting, which begins when it is first needed. */
    synchronized RoleMeeting meeting() {
        if (meeting == null) {
            meeting = RoleMeeting.begin(this);
        }
        return meeting;
    }

    Cast cast() {
        return cast;
    }

    String id() {
        return id;
    }

    String receiver() {
        return receiver;
    }

    /** A webhook that has been told of the first members. */
    String firstWebhook() {
        return firstWebhook;
    }

    String signing() {
        return signing;
    }

    String open() {
        return open;
    }

    String ended() {
        return ended;
    }
}
