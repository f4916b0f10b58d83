package com.rechain.dao.e2e.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Suite;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A space that was founded from the template for associations, and what its manager does there. */
record Association(UUID id, String name, SignedIn manager) {
    private static final String AN_HOUR_EARLIER =
            """
            UPDATE users.invitation
            SET sent_at = sent_at - INTERVAL 1 HOUR, expires_at = expires_at - INTERVAL 1 HOUR
            WHERE space_id = UNHEX(REPLACE(?, '-', ''))\
            """;

    static Association founded(SignedIn manager) {
        String name = "Gärten am Kanal";
        Reply space =
                manager.api()
                        .post(
                                "/api/v1/spaces",
                                Map.of(
                                        "slug",
                                        Community.freshHandle(),
                                        "name",
                                        name,
                                        "template",
                                        "ASSOCIATION",
                                        "timeZone",
                                        "Europe/Berlin"))
                        .orFail();
        return new Association(UUID.fromString(space.text("id")), name, manager);
    }

    String path() {
        return "/api/v1/spaces/" + id;
    }

    /** Sends a file with the people to invite. */
    Reply invites(byte[] file) {
        return manager.api()
                .with("Content-Type", "text/csv")
                .post(path() + "/invitation-lists", file);
    }

    /** Up to 100 invitations in a state. */
    List<JsonNode> invitations(String state) {
        return items(manager.api().get(path() + "/invitations?limit=100&state=" + state));
    }

    Reply sendsAgain(JsonNode invitation) {
        String id = invitation.path("id").asText();
        return manager.api().post(path() + "/invitations/" + id + "/resend", Map.of());
    }

    /** Lets the invitations look as if they had been sent an hour earlier. */
    void letAnHourPass() throws SQLException {
        try (Connection connection = Suite.get().backing().primary().connect();
                PreparedStatement earlier = connection.prepareStatement(AN_HOUR_EARLIER)) {
            earlier.setString(1, id.toString());
            earlier.executeUpdate();
        }
    }

    /** The handles of the people who have asked to join, in this order. */
    List<String> requests() {
        return items(manager.api().get(path() + "/join-requests?limit=100")).stream()
                .map(request -> request.path("handle").asText())
                .toList();
    }

    void admits(Person person, SignedIn account) {
        String weight = Integer.toString(person.weight());
        decides(account, "admit", Map.of("weight", weight));
    }

    void refuses(SignedIn account) {
        decides(account, "refuse", Map.of());
    }

    private void decides(SignedIn account, String decision, Map<String, String> terms) {
        manager.api()
                .post(path() + "/join-requests/" + account.id() + "/" + decision, terms)
                .orFail();
    }

    /** The weights of all members by their handles. */
    Map<String, Integer> weights() {
        Map<String, Integer> weights = new HashMap<>();
        String cursor = "";
        do {
            Reply page = manager.api().get(path() + "/members?limit=100" + cursor);
            items(page)
                    .forEach(member ->
                            weights.put(
                                    member.path("handle").asText(), member.path("weight").asInt()));
            JsonNode next = page.json().path("nextCursor");
            cursor = next.isTextual() ? "&cursor=" + next.asText() : "";
        } while (!cursor.isEmpty());
        return weights;
    }

    private static List<JsonNode> items(Reply page) {
        List<JsonNode> items = new ArrayList<>();
        page.orFail().json().path("items").forEach(items::add);
        return items;
    }
}
