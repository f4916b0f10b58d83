package com.rechain.dao.e2e.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Language;
import com.rechain.dao.e2e.people.mail.Letter;
import com.rechain.dao.e2e.people.mail.Letterbox;
import com.rechain.dao.e2e.people.mail.Words;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ten members with 20 votes. Ada is the owner, Eva shares Dora's address, and Finn has none. */
final class RowingClub {

    private static final Map<String, Integer> INVITED =
            Map.of("Ben", 3, "Cem", 2, "Dora", 2, "Gus", 2, "Hana", 2, "Ivo", 1, "Jo", 1);

    private final Letterbox letters = new Letterbox();
    private final String prefix = Community.freshHandle() + "-";
    private final Map<String, SignedIn> accounts = new HashMap<>();
    private final Community community;

    RowingClub() {
        SignedIn ada = person("Ada").registers(letters);
        Reply space =
                ada.api()
                        .post(
                                "/api/v1/spaces",
                                Map.of(
                                        "slug",
                                        Community.freshHandle(),
                                        "name",
                                        "Rowing club",
                                        "visibility",
                                        "PUBLIC"))
                        .orFail();
        community = new Community(UUID.fromString(space.text("id")), ada, List.of());
        ada.api()
                .put(path("/members/" + ada.id()), Map.of("role", "OWNER", "weight", "3"))
                .orFail();
        ada.api()
                .with("Content-Type", "text/csv")
                .post(path("/invitation-lists?addressless=true"), list())
                .orFail();
        String button = Words.INVITATION_LINK.in(Language.GERMAN);
        INVITED.keySet()
                .forEach(name ->
                        accounts.put(
                                name,
                                person(name)
                                        .joins(letters.await(address(name), button).link(button))));
    }

    Community community() {
        return community;
    }

    SignedIn account(String name) {
        return accounts.get(name);
    }

    /** The mails to all addresses whose subject has these words. */
    List<Letter> mails(String subject) {
        return Stream.concat(Stream.of("Ada"), INVITED.keySet().stream())
                .flatMap(name -> letters.to(address(name)).stream())
                .filter(mail -> mail.subject().contains(subject))
                .toList();
    }

    /** Waits for a mail that greets the member. */
    Letter mail(String name, String subject) {
        return Waiting.until(
                        () ->
                                letters.to(address(name)).stream()
                                        .filter(mail ->
                                                mail.subject().contains(subject)
                                                        && mail.text().contains(" " + name))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The member who follows the link in a notice. */
    static SignedIn byLink(Assembly meeting, Letter notice) {
        return byToken(meeting, URI.create(notice.link("Zur Versammlung")).getFragment());
    }

    /**
     * Prints the letters of all whom no mail reaches, and returns the members who type their codes.
     */
    List<SignedIn> byLetter(Assembly meeting) {
        String below = path("/meetings/" + meeting.id());
        List<JsonNode> unreached =
                meeting.chair()
                        .get(below + "/register")
                        .orFail()
                        .json()
                        .path("items")
                        .valueStream()
                        .filter(entry -> !entry.path("byMail").asBoolean())
                        .map(entry -> entry.path("id"))
                        .toList();
        return meeting
                .chair()
                .post(below + "/letter-codes", Map.of("memberIds", unreached))
                .orFail()
                .json()
                .findValuesAsText("code")
                .stream()
                .map(code ->
                        Platform.anyone()
                                .post("/api/v1/letter-codes", Map.of("code", code))
                                .orFail())
                .map(link -> byToken(meeting, link.text("token")))
                .toList();
    }

    int usedCodes(Assembly meeting) {
        return meeting.chair()
                .get(path("/meetings/" + meeting.id() + "/letter-codes"))
                .orFail()
                .json()
                .path("used")
                .asInt();
    }

    private static SignedIn byToken(Assembly meeting, String link) {
        JsonNode access =
                Platform.anyone()
                        .post(
                                "/api/v1/meeting-links",
                                Map.of("meetingId", meeting.id(), "token", link))
                        .orFail()
                        .json();
        String token = access.path("accessToken").asText();
        return new SignedIn(
                UUID.fromString(access.at("/voter/id").asText()),
                access.at("/voter/displayName").asText(),
                token,
                Platform.anyone().as(token));
    }

    private String list() {
        return Stream.concat(INVITED.keySet().stream(), Stream.of("Eva", "Finn"))
                .map(name -> "%s,%s,%d,de\n".formatted(name, address(name), person(name).weight()))
                .collect(Collectors.joining("", "name,email,weight,language\n", ""));
    }

    private String address(String name) {
        return switch (name) {
            case "Eva" -> address("Dora");
            case "Finn" -> "";
            default -> person(name).address();
        };
    }

    private Person person(String name) {
        return new Person(
                name,
                prefix + name.toLowerCase(Locale.ROOT),
                INVITED.getOrDefault(name, 2),
                Language.GERMAN);
    }

    private String path(String below) {
        return "/api/v1/spaces/" + community.spaceId() + below;
    }
}
