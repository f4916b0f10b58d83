package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.support.Verifier;
import java.util.List;

/** The public log goes on, and proves the results that it had. */
final class LogChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("voting.log_key", LogChecks::key),
                    new RowCheck("voting.log_record", LogChecks::result),
                    new RowCheck("voting.log_head", LogChecks::checkpoint));

    private LogChecks() {}

    private static void key(RestoredPlatform platform, Row row) {
        assertThat(platform.anyone().get("/log/keys").orFail().body())
                .contains(row.text("verifier_key"));
    }

    /** An archive has all records of its vote. */
    private static void result(RestoredPlatform platform, Row row) {
        if (row.is("kind", "RESULT")) {
            verify(platform, row);
        }
    }

    private static void checkpoint(RestoredPlatform platform, Row row) {
        Row result = platform.backup().rows("voting.log_record", "kind", "RESULT").getFirst();
        verify(
                platform,
                result,
                "--checkpoint",
                platform.save("checkpoint", row.text("checkpoint")));
    }

    /** Verifies the vote that a row belongs to, as an owner of its space. */
    static void verify(RestoredPlatform platform, Row row, String... options) {
        Row box = platform.backup().row("voting.box", "proposal_id", row.text("proposal_id"));
        String token = platform.signIn(platform.ownerOf(box.text("space_id"))).accessToken();
        Verifier.assertVerified(platform.url(), row.text("proposal_id"), token, options);
    }
}
