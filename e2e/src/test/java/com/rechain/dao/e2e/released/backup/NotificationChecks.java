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
        JsonNode shown = shown(platform, row);
        row.assertShownAs(shown, "kind", "variant", "spaceId", "proposalId", "commentId");
        row.assertShownAs(shown, "actorId", "reason", "shownAt", "readAt");
    }

    private static void space(RestoredPlatform platform, Row row) {
        for (Row about : platform.backup().rows(NOTIFICATIONS, "space_id", row.text("id"))) {
            row.assertShownAs(shown(platform, about), "spaceName=name");
        }
    }

    private static void proposal(RestoredPlatform platform, Row row) {
        for (Row about : platform.backup().rows(NOTIFICATIONS, "proposal_id", row.text("id"))) {
            row.assertShownAs(shown(platform, about), "proposalTitle=title");
        }
    }

    private static JsonNode shown(RestoredPlatform platform, Row notification) {
        return notification.findIn(
                platform.items(notification.text("account_id"), "/notifications"), "id");
    }
}
