package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reads spaces back, with their members, weights, delegations and invitations. */
final class SpaceChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("users.space", SpaceChecks::space),
                    new RowCheck("users.space_settings", SpaceChecks::settings),
                    new RowCheck("users.membership", SpaceChecks::membership),
                    new RowCheck("users.weight_scale", SpaceChecks::scale),
                    new RowCheck("users.weight_checkpoint", SpaceChecks::weight),
                    new RowCheck("users.delegation_set", SpaceChecks::delegation),
                    new RowCheck("users.delegation_part", SpaceChecks::delegate),
                    new RowCheck("users.invitation", SpaceChecks::invitation),
                    new RowCheck("users.join_request", SpaceChecks::joinRequest),
                    new RowCheck("users.removal", SpaceChecks::removal),
                    new RowCheck("users.change_entry", SpaceChecks::change));

    private SpaceChecks() {}

    private static void space(RestoredPlatform platform, Row row) {
        String path = "/spaces/" + row.text("slug");
        JsonNode shown = platform.get(platform.ownerOf(row.text("id")), path).json();
        row.assertShownAs(shown, "id", "name", "about", "visibility", "joining", "status");
        row.assertShownAs(shown, "logo", "cover", "createdAt");
        assertVisibility(platform, row, path);
    }

    /** Visitors can read the path only if the row says that its space is public. */
    static void assertVisibility(RestoredPlatform platform, Row space, String path) {
        assertThat(platform.anyone().get(RestoredPlatform.API + path).status())
                .as("%s for a visitor", path)
                .isEqualTo(space.is("visibility", "PUBLIC") ? 200 : 404);
    }

    private static void settings(RestoredPlatform platform, Row row) {
        JsonNode shown = read(platform, row, "/settings?version=" + row.text("version"));
        row.assertShownAs(shown, "settings=content", "sha256", "setBy", "proposalId", "setAt");
    }

    private static void membership(RestoredPlatform platform, Row row) {
        List<JsonNode> members = list(platform, row, "/members");
        if (row.is("state", "ACTIVE")) {
            row.assertShownAs(row.findIn(members, "userId=account_id"), "role", "joinedAt");
        } else {
            assertThat(row.matching(members, "userId=account_id")).as("a former member").isEmpty();
        }
    }

    private static void scale(RestoredPlatform platform, Row row) {
        row.assertShownAs(read(platform, row, ""), "weightDecimals", "weightUnit");
    }

    private static void weight(RestoredPlatform platform, Row row) {
        String path = "/power/%s?at=%s".formatted(row.text("account_id"), row.text("effective_at"));
        row.assertShownAs(read(platform, row, path), "weight");
    }

    private static void delegation(RestoredPlatform platform, Row row) {
        row.assertShownAs(delegationOf(platform, row), "expiresAt");
    }

    private static void delegate(RestoredPlatform platform, Row row) {
        JsonNode delegates = delegationOf(platform, row).path("delegates");
        row.assertShownAs(row.findIn(delegates, "delegateId"), "basisPoints");
    }

    private static JsonNode delegationOf(RestoredPlatform platform, Row row) {
        String path = "/spaces/%s/delegations".formatted(row.text("space_id"));
        JsonNode all = platform.get(row.text("delegator_id"), path).json().path("items");
        JsonNode shown = row.findIn(all, "since=effective_at");
        String topic = shown.at("/scope/topic").asText("");
        assertThat(shown.at("/scope/kind").asText() + (topic.isEmpty() ? "" : ":" + topic))
                .isEqualTo(row.text("scope"));
        return shown;
    }

    private static void invitation(RestoredPlatform platform, Row row) {
        JsonNode shown = row.findIn(list(platform, row, "/invitations"), "id");
        row.assertShownAs(shown, "kind", "userId=account_id", "email=address", "role", "weight");
        row.assertShownAs(shown, "message", "uses", "invitedBy", "sentAt", "expiresAt");
        if (row.is("state", "PENDING") && shown.has("endReason")) {
            // Released versions have kept the invitations of members and of banned people pending.
            assertThat(shown.path("endReason").asText()).isIn("JOINED_OTHERWISE", "BANNED");
            return;
        }
        row.assertShownAs(shown, "answeredAt");
        if (row.is("state", "PENDING") && row.hasPassed("expires_at")) {
            assertThat(shown.path("state").asText()).isEqualTo("EXPIRED");
        } else {
            row.assertShownAs(shown, "state");
        }
    }

    private static void joinRequest(RestoredPlatform platform, Row row) {
        JsonNode shown = row.findIn(list(platform, row, "/join-requests"), "userId=account_id");
        row.assertShownAs(shown, "message", "askedAt");
    }

    private static void removal(RestoredPlatform platform, Row row) {
        List<JsonNode> bans = list(platform, row, "/bans");
        if (row.is("banned", "1")) {
            JsonNode shown = row.findIn(bans, "userId=account_id");
            row.assertShownAs(shown, "reason", "bannedBy=removed_by", "bannedAt=removed_at");
        } else {
            assertThat(row.matching(bans, "userId=account_id")).as("not banned").isEmpty();
        }
    }

    private static void change(RestoredPlatform platform, Row row) {
        JsonNode shown = row.findIn(list(platform, row, "/changes"), "id");
        row.assertShownAs(
                shown, "kind", "changedAt", "changedBy", "proposalId", "userId=account_id");
        if (!row.is("kind", "RULES")) {
            row.assertShownAs(shown, "before=value_before", "after=value_after");
        }
    }

    static JsonNode read(RestoredPlatform platform, Row row, String path) {
        String space = row.text("space_id");
        return platform.get(platform.ownerOf(space), "/spaces/" + space + path).json();
    }

    private static List<JsonNode> list(RestoredPlatform platform, Row row, String path) {
        String space = row.text("space_id");
        return platform.items(platform.ownerOf(space), "/spaces/" + space + path);
    }
}
