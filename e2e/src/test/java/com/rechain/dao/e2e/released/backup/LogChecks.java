package com.rechain.dao.e2e.released.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.tally.verify.VerifyMain;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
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

    /** An archive has all records of its vote or meeting. */
    private static void result(RestoredPlatform platform, Row row) {
        if (row.is("kind", "RESULT")) {
            verify(platform, row);
        } else if (row.is("kind", "MINUTES")) {
            verifyMeeting(platform, row.text("proposal_id"));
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
        List<String> words = new ArrayList<>(List.of(options));
        if (box.json("rules").has("token")) {
            words.addAll(List.of("--rpc", platform.chainUrl(), "--scan"));
        }
        Verifier.assertVerified(
                platform.url(), row.text("proposal_id"), token, words.toArray(String[]::new));
    }

    /** Verifies a finished meeting of a public space, with all its votes. */
    static void verifyMeeting(RestoredPlatform platform, String id) {
        Waiting.until(
                () ->
                        platform.anyone()
                                .get(RestoredPlatform.API + "/meetings/" + id + "/floor/archive")
                                .status(),
                status -> status == 200);
        String[] words = {platform.url() + "/m/" + id};
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);

        assertThatCode(() -> VerifyMain.run(words, null, out, out)).doesNotThrowAnyException();
        assertThat(output.toString(UTF_8)).contains("\nVERIFIED: ").doesNotContain("WRONG");
    }
}
