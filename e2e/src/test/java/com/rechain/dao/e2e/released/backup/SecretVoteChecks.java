package com.rechain.dao.e2e.released.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.tally.verify.SecretMain;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;

/**
 * Reads trustees back, and ends the secret vote that ran during the backup. Its receipts and the
 * recovery sheets of its trustees are in {@code votes/running} of the release.
 */
final class SecretVoteChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("voting.trustee_group", SecretVoteChecks::group),
                    new RowCheck("voting.trustee", SecretVoteChecks::trustee),
                    new RowCheck("voting.secret_election", SecretVoteChecks::election));

    private SecretVoteChecks() {}

    private static void group(RestoredPlatform platform, Row row) {
        row.assertShownAs(readyGroup(platform, row), "id", "threshold", "namedBy", "namedAt");
    }

    private static void trustee(RestoredPlatform platform, Row row) {
        row.assertShownAs(
                readyGroup(platform, row)
                        .path("trustees")
                        .path(Integer.parseInt(row.text("seat")) - 1),
                "userId");
    }

    private static JsonNode readyGroup(RestoredPlatform platform, Row row) {
        return SpaceChecks.read(platform, row, "/trustees").path("ready");
    }

    /** The voters chose For, Against and For, and the last has a weight of 5. */
    private static void election(RestoredPlatform platform, Row row) {
        if (row.has("totals") || !row.has("sealed_keys")) {
            return;
        }
        String path = RestoredPlatform.API + "/proposals/" + row.text("proposal_id");
        Waiting.until(
                () -> platform.anyone().get(path + "/ballots/export/encrypted-archive"),
                Reply::succeeded);

        for (Row trustee :
                platform.backup()
                        .rows("voting.trustee", "group_id", row.text("group_id"))
                        .subList(1, 3)) {
            open(platform, row, platform.signIn(trustee.text("user_id")));
        }

        Waiting.until(() -> platform.anyone().get(path + "/result"), Reply::succeeded);
        Waiting.until(
                () -> Vote.scores(platform.anyone().get(path + "/tally")),
                List.of("6", "1", "0")::equals);
        LogChecks.verify(platform, row, kept(platform).receiptOptions());
    }

    private static void open(RestoredPlatform platform, Row vote, SignedIn trustee) {
        String sheet =
                kept(platform).copies("trustee-recovery-sheet-" + trustee.handle()).getFirst();
        String[] words = {"open", platform.url() + "/p/" + vote.text("proposal_id"), sheet};
        Row box = platform.backup().row("voting.box", "proposal_id", vote.text("proposal_id"));
        SecretMain.Device device = platform.device(Instant.parse(box.text("ends_at")));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        try {
            assertThat(SecretMain.run(words, trustee.accessToken(), out, out, device))
                    .as(() -> output.toString(UTF_8))
                    .isZero();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static KeptFiles kept(RestoredPlatform platform) {
        return new KeptFiles(platform, "votes/running");
    }
}
