package com.rechain.dao.e2e.released.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.util.List;

/** Reads proposals back, with their versions, signatures, comments and actions. */
final class ProposalChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("proposals.proposal", ProposalChecks::proposal),
                    new RowCheck("proposals.proposal_version", ProposalChecks::version),
                    new RowCheck("proposals.proposal_label", ProposalChecks::label),
                    new RowCheck("proposals.proposal_signature", ProposalChecks::signature),
                    new RowCheck("proposals.comment", ProposalChecks::comment),
                    new RowCheck("proposals.proposal_action", ProposalChecks::action),
                    new RowCheck("proposals.proposal_action_attempt", ProposalChecks::attempt),
                    new RowCheck("proposals.space_reference", ProposalChecks::spaceReference));

    private ProposalChecks() {}

    /** Reads a path below the proposal that a row belongs to, as an owner of its space. */
    static JsonNode read(RestoredPlatform platform, Row row, String path) {
        return platform.get(readerOf(platform, row), "/proposals/" + row.text("proposal_id") + path)
                .json();
    }

    /** Like {@link #read}, for all pages of a list. */
    static List<JsonNode> list(RestoredPlatform platform, Row row, String path) {
        return platform.items(
                readerOf(platform, row), "/proposals/" + row.text("proposal_id") + path);
    }

    private static void proposal(RestoredPlatform platform, Row row) {
        JsonNode shown = platform.get(row.text("author_id"), "/proposals/" + row.text("id")).json();
        row.assertShownAs(shown, "spaceId", "number", "authorId", "kind", "title", "body");
        row.assertShownAs(shown, "system=voting_system", "choices", "labels", "rules", "rulesHash");
        row.assertShownAs(shown, "actionsHash", "revision", "createdAt", "publishedAt", "startsAt");
        // The end of a running vote may still move, and its outcome is open.
        if (row.has("outcome")) {
            row.assertShownAs(shown, "outcome", "endsAt", "concludedAt", "executedAt");
        }
        if (row.is("status", "EXECUTED") || row.is("status", "VETOED")) {
            row.assertShownAs(shown, "state=status");
            row.assertShownAs(
                    shown.path("veto"), "at=vetoed_at", "by=vetoed_by", "reason=veto_reason");
        }
        String search =
                "/proposals?spaceId=%s&q=%s"
                        .formatted(
                                row.text("space_id"), URLEncoder.encode(row.text("title"), UTF_8));
        row.assertShownAs(row.findIn(platform.items(row.text("author_id"), search), "id"), "title");
    }

    private static void version(RestoredPlatform platform, Row row) {
        String author = proposalOf(platform, row).text("author_id");
        String path = "/proposals/%s/versions".formatted(row.text("proposal_id"));
        JsonNode shown = row.findIn(platform.items(author, path), "revision");
        row.assertShownAs(shown, "editedBy=editor_id", "editedAt", "content");
    }

    private static void label(RestoredPlatform platform, Row row) {
        String space = proposalOf(platform, row).text("space_id");
        String path =
                "/proposals?spaceId=%s&label=%s"
                        .formatted(space, URLEncoder.encode(row.text("label"), UTF_8));
        assertThat(row.matching(platform.items(platform.ownerOf(space), path), "id=proposal_id"))
                .as("proposals with this label")
                .hasSize(1);
    }

    private static void signature(RestoredPlatform platform, Row row) {
        row.assertShownAs(row.findIn(read(platform, row, "/sign"), "userId"), "signedAt");
    }

    private static void comment(RestoredPlatform platform, Row row) {
        JsonNode shown = row.findIn(list(platform, row, "/comments"), "id");
        row.assertShownAs(shown, "authorId", "parentId", "body", "revision", "createdAt");
    }

    private static void action(RestoredPlatform platform, Row row) {
        JsonNode shown = actionOf(platform, row);
        row.assertShownAs(shown, "executionId", "status", "doneAt", "doneBy", "note");
        JsonNode planned = proposalOf(platform, row).json("plan").path("actions");
        assertThat(shown.path("action"))
                .isEqualTo(planned.path(Integer.parseInt(row.text("position")) - 1));
    }

    private static void attempt(RestoredPlatform platform, Row row) {
        JsonNode shown = row.findIn(actionOf(platform, row).path("attempts"), "attempt");
        row.assertShownAs(shown, "startedAt", "endedAt", "result", "detail");
    }

    private static void spaceReference(RestoredPlatform platform, Row row) {
        for (Row proposal :
                platform.backup().rows("proposals.proposal", "space_id", row.text("id"))) {
            if (proposal.has("published_at")) {
                SpaceChecks.assertVisibility(platform, row, "/proposals/" + proposal.text("id"));
            }
        }
    }

    private static JsonNode actionOf(RestoredPlatform platform, Row row) {
        return row.findIn(read(platform, row, "/execution").path("actions"), "position");
    }

    private static String readerOf(RestoredPlatform platform, Row row) {
        return platform.ownerOf(proposalOf(platform, row).text("space_id"));
    }

    private static Row proposalOf(RestoredPlatform platform, Row row) {
        return platform.backup().row("proposals.proposal", "id", row.text("proposal_id"));
    }
}
