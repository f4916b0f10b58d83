package com.rechain.dao.e2e.released.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reads notifications back, with the names of their spaces and proposals. */
final class NotificationChecks {
    private static final String NOTIFICATIONS = "notifications.notification";

    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck(NOTIFICATIONS, NotificationChecks::notification),
                    new RowCheck("notifications.space", NotificationChecks::space),
                    new RowCheck("notifications.proposal", NotificationChecks::proposal));

    private NotificationChecks() {}

    private static void notification(RestoredPlatform platform, Row row) {
        if (!hasReader(platform, row)) {
            return;
        }
        JsonNode shown = shown(platform, row);
        row.assertShownAs(shown, "kind", "variant", "spaceId", "proposalId", "commentId");
        row.assertShownAs(shown, "actorId", "reason", "shownAt", "readAt");
    }

    private static void space(RestoredPlatform platform, Row row) {
        for (Row about : readable(platform, "space_id", row.text("id"))) {
            row.assertShownAs(shown(platform, about), "spaceName=name");
        }
    }

    private static void proposal(RestoredPlatform platform, Row row) {
        for (Row about : readable(platform, "proposal_id", row.text("id"))) {
            row.assertShownAs(shown(platform, about), "proposalTitle=title");
        }
    }

    private static List<Row> readable(RestoredPlatform platform, String column, String value) {
        return platform.backup().rows(NOTIFICATIONS, column, value).stream()
                .filter(row -> hasReader(platform, row))
                .toList();
    }

    /** No route shows the notifications of a member without an address, who cannot sign in. */
    private static boolean hasReader(RestoredPlatform platform, Row notification) {
        return platform.canSignIn(notification.text("account_id"));
    }

    private static JsonNode shown(RestoredPlatform platform, Row notification) {
        return notification.findIn(
                platform.items(notification.text("account_id"), "/notifications"), "id");
    }
}
