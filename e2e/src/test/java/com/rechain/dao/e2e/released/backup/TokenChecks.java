package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Reads tokens and the balances of their holders back. */
final class TokenChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("users.chain_token", TokenChecks::token),
                    new RowCheck("users.token_holding", TokenChecks::holding));

    private TokenChecks() {}

    private static void token(RestoredPlatform platform, Row row) {
        String path =
                "/chains/%s/tokens/0x%s".formatted(row.text("chain_id"), row.text("contract"));
        JsonNode shown = platform.get(platform.ownerOf(spaceOf(platform, row)), path).json();
        row.assertShownAs(shown, "chainId", "name", "symbol", "decimals", "totalSupply", "state");
    }

    /** The recorded chain has no later transfers, so every reading has the same balances. */
    private static void holding(RestoredPlatform platform, Row row) {
        BackupFile backup = platform.backup();
        Row reading = backup.row("users.token_reading", "id", row.text("reading_id"));
        String space =
                spaceOf(platform, backup.row("users.chain_token", "id", reading.text("token_id")));
        String path = "/spaces/%s/holders/0x%s".formatted(space, row.text("address"));
        JsonNode shown = platform.get(platform.ownerOf(space), path).json();
        row.assertShownAs(shown, "userId=holder_id", "balance");
        assertThat(shown.path("delegate").asText(""))
                .isEqualTo(row.has("delegate") ? "0x" + row.text("delegate") : "");
    }

    private static String spaceOf(RestoredPlatform platform, Row token) {
        return platform.backup()
                .row("users.space", "token_contract", "0x" + token.text("contract"))
                .text("id");
    }
}
