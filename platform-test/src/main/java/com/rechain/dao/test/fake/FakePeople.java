package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The accounts of {@link FakeUserService}. An account without a contact counts as closed. Unless a
 * test sets a standing, people are owners, and their requests and invitations are open.
 */
public final class FakePeople {
    private static final Map<String, Object> OWNER =
            Map.of("role", "OWNER", "seesSpace", true, "requesting", true, "invited", true);
    private static final Map<String, Object> OUTSIDER =
            Map.of("banned", false, "seesSpace", false, "requesting", false, "invited", false);

    private final Map<String, String> contacts = new ConcurrentHashMap<>();
    private final Map<String, String> handles = new ConcurrentHashMap<>();
    private final Map<UUID, List<Object>> rosters = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Object>> standings = new ConcurrentHashMap<>();
    private final Map<String, Integer> requestCounts = new ConcurrentHashMap<>();
    private final Set<String> failingSpaces = ConcurrentHashMap.newKeySet();

    FakePeople(FakeService service) {
        service.on("GET /api/v1/users", this::byHandle);
        service.on("POST /internal/v1/contacts", this::contacts);
        service.on("POST /internal/v1/standings", this::standings);
        service.on("GET /internal/v1/spaces/*/roster", this::roster);
    }

    /** The handle that a person with a mail address gets in this fake. */
    public static String handleOf(UUID userId) {
        return "p-" + userId.toString().substring(24);
    }

    /** Adds a person with a mail address, and returns the address. */
    public String addContact(UUID userId, String locale, String name) {
        String address = userId.toString().substring(24) + "@people.example";
        contacts.put(
                userId.toString(),
                """
                {"id":"%s","address":"%s","locale":"%s","timeZone":"Europe/Vienna","displayName":"%s","handle":"%s"}\
                """
                        .formatted(userId, address, locale, name, handleOf(userId)));
        return address;
    }

    /** Adds a person without a confirmed mail address. */
    public void addWithoutAddress(UUID userId) {
        contacts.put(
                userId.toString(),
                """
                {"id":"%s","address":null,"locale":null,"timeZone":null,"displayName":"Nobody"}\
                """
                        .formatted(userId));
    }

    public void name(UUID userId, String handle) {
        handles.put(handle, userId.toString());
    }

    /** Removes the time zone from a person's contact. */
    public void removeTimeZone(UUID userId) {
        contacts.computeIfPresent(
                userId.toString(), (_, contact) -> contact.replace("\"Europe/Vienna\"", "null"));
    }

    /** Adds a member with a role, or a former one, to the roster of a space. */
    public void addToRoster(UUID spaceId, UUID userId, String role, boolean active) {
        rosters.computeIfAbsent(spaceId, _ -> new CopyOnWriteArrayList<>())
                .add(Map.of("userId", userId, "role", role, "active", active));
    }

    /** Sets a person's standing in all spaces. Missing fields default to an outsider's. */
    public void standing(UUID accountId, Map<String, Object> fields) {
        standings.put(accountId.toString(), fields);
    }

    /** Sets whether requests for the standings in a space fail. */
    public void standingsFail(UUID spaceId, boolean failing) {
        if (failing) {
            failingSpaces.add(spaceId.toString());
        } else {
            failingSpaces.remove(spaceId.toString());
        }
    }

    /** How many requests have asked for standings in a space. */
    public int standingRequests(UUID spaceId) {
        return requestCounts.getOrDefault(spaceId.toString(), 0);
    }

    private Object byHandle(FakeRequest request) {
        String id = handles.get(request.query("handle", ""));
        return Map.of("items", id == null ? List.of() : List.of(Map.of("id", id)));
    }

    private String contacts(FakeRequest request) throws IOException {
        return request.texts("ids")
                .filter(contacts::containsKey)
                .map(contacts::get)
                .collect(Collectors.joining(",", "{\"contacts\":[", "]}"));
    }

    private Object roster(FakeRequest request) {
        return FakeService.JSON
                .createObjectNode()
                .putPOJO("members", rosters.getOrDefault(request.id(1), List.of()))
                .putNull("next");
    }

    private Object standings(FakeRequest request) throws IOException {
        JsonNode people = request.json().path("people");
        Set<String> spaces = Set.copyOf(people.findValuesAsText("spaceId"));
        spaces.forEach(space -> requestCounts.merge(space, 1, Integer::sum));
        return Collections.disjoint(spaces, failingSpaces)
                ? Map.of("standings", people.valueStream().map(this::standingOf).toList())
                : FakeService.UNAVAILABLE;
    }

    private Map<String, Object> standingOf(JsonNode who) {
        Map<String, Object> standing = new HashMap<>(OUTSIDER);
        standing.putAll(standings.getOrDefault(who.path("accountId").asText(), OWNER));
        standing.putAll(Map.of("spaceId", who.path("spaceId"), "accountId", who.path("accountId")));
        return standing;
    }
}
