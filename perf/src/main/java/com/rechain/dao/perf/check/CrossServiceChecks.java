package com.rechain.dao.perf.check;

import com.rechain.dao.perf.platform.Sql;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Checks that copies of spaces, proposals and outcomes in one service match the service that owns
 * them.
 */
record CrossServiceChecks(Sql users, Sql proposals, Sql voting) {
    private static final String PUBLISHED =
            """
            SELECT id, CONCAT_WS(' ', rules_hash, starts_at, ends_at, COALESCE(NULLIF(outcome, 'HELD'), '')) FROM proposal
            WHERE published_at IS NOT NULL AND id > ? ORDER BY id LIMIT 2000\
            """;
    private static final String BOXES =
            """
            SELECT proposal_id, CONCAT_WS(' ', rules_hash, starts_at, ends_at, COALESCE(outcome, '')) FROM box
            WHERE proposal_id IN %s\
            """;

    List<CheckResult> run() {
        return List.of(checkSpaces(), checkBoxes());
    }

    private CheckResult checkSpaces() {
        CheckResult result =
                new CheckResult(
                        "proposal-service and voting-service have the spaces of user-service");
        Map<UUID, String> owned =
                texts(users, "SELECT id, CONCAT_WS(' ', slug, visibility) FROM space");
        Map<UUID, String> ofProposals =
                texts(
                        proposals,
                        "SELECT id, CONCAT_WS(' ', slug, visibility) FROM space_reference");
        Map<UUID, String> ofVoting =
                texts(voting, "SELECT space_id, visibility FROM space_visibility");
        owned.forEach((id, space) -> {
            result.checkEqual(id, space, ofProposals.getOrDefault(id, "unknown"));
            String visibility = space.substring(space.lastIndexOf(' ') + 1);
            result.checkEqual(id, visibility, ofVoting.getOrDefault(id, "unknown"));
        });
        return result;
    }

    private CheckResult checkBoxes() {
        CheckResult result =
                new CheckResult(
                        "every published proposal has a ballot box with the same rules, times and"
                                + " outcome");
        UUID after = new UUID(0, 0);
        while (true) {
            Map<UUID, String> page = texts(proposals, PUBLISHED, after);
            if (page.isEmpty()) {
                return result;
            }
            Map<UUID, String> boxes = new HashMap<>();
            voting.forEachRowIn(
                    BOXES, page.keySet(), row -> boxes.put(Columns.id(row, 1), row.getString(2)));
            page.forEach(
                    (id, text) -> result.checkEqual(id, text, boxes.getOrDefault(id, "no box")));
            after = Collections.max(page.keySet(), Comparator.comparing(UUID::toString));
        }
    }

    private static Map<UUID, String> texts(Sql schema, String sql, UUID... ids) {
        Map<UUID, String> texts = new HashMap<>();
        schema.forEachRow(
                sql, List.of(ids), row -> texts.put(Columns.id(row, 1), row.getString(2)));
        return texts;
    }
}
