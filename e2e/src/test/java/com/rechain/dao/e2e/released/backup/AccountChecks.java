package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reads accounts, their sessions and the audit log back. */
final class AccountChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("users.credential", AccountChecks::credential),
                    new RowCheck("users.account", AccountChecks::account),
                    new RowCheck("users.session", AccountChecks::session),
                    new RowCheck("users.audit_entry", AccountChecks::auditEntry));

    private AccountChecks() {}

    private static void credential(RestoredPlatform platform, Row row) {
        String id = row.text("account_id");
        assertThat(platform.signIn(id).id()).hasToString(id);
    }

    private static void account(RestoredPlatform platform, Row row) {
        if (row.hasOptional("home_space_id")) {
            addressless(platform, row);
            return;
        }
        JsonNode shown = platform.get(row.text("id"), "/users/me").json();
        if (row.hasOptional("wallet_address")) {
            row.assertShownAs(
                    shown.path("wallet"), "chainId=wallet_chain_id", "address=wallet_address");
        } else {
            row.assertShownAs(shown, "email");
        }
        row.assertShownAs(shown, "id", "handle", "displayName", "emailVerifiedAt");
        row.assertShownAs(shown, "locale", "timeZone", "avatar", "status", "createdAt");
    }

    private static void addressless(RestoredPlatform platform, Row row) {
        String space = row.text("home_space_id");
        String path = "/spaces/%s/addressless-members/%s".formatted(space, row.text("id"));
        row.assertShownAs(
                platform.get(platform.ownerOf(space), path).json(),
                "name=display_name",
                "sharedAddress");
    }

    /** A session is listed until it expires. */
    private static void session(RestoredPlatform platform, Row row) {
        List<JsonNode> open = platform.items(row.text("account_id"), "/auth/sessions");
        if (!row.hasPassed("idle_expires_at") && !row.has("revoked_at")) {
            row.assertShownAs(row.findIn(open, "id"), "userAgent", "address", "createdAt");
        }
    }

    private static void auditEntry(RestoredPlatform platform, Row row) {
        Row operator = platform.backup().row("users.account", "handle", RestoredPlatform.OPERATOR);
        JsonNode shown =
                row.findIn(platform.items(operator.text("id"), "/operator/audit-log"), "id");
        row.assertShownAs(shown, "kind", "actorId", "userId=account_id", "spaceId");
        row.assertShownAs(shown, "reason", "details", "recordedAt");
    }
}
