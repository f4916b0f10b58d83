package com.rechain.dao.e2e.released.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.perf.check.DataChecks;
import com.rechain.dao.services.Schema;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The current services migrate the data of a released version, and the API shows it unchanged. The
 * tests of each subject are in an interface, so that all of them share one platform.
 */
@Isolated("starts a platform of its own")
class ReleasedDataIT implements KeptSpaces, KeptProposals, KeptVotes {
    private static final String OVERDUE =
            "SELECT id, ends_at FROM proposal WHERE status = 'PUBLISHED' AND ends_at < UTC_TIMESTAMP(6)";

    private static ReleasedPlatform platform;

    @BeforeAll
    static void start() throws Exception {
        platform = ReleasedPlatform.start("ce490cf");
    }

    @AfterAll
    static void stop() {
        if (platform != null) {
            platform.close();
        }
    }

    @Override
    public ReleasedPlatform platform() {
        return platform;
    }

    @Test
    void allDataChecksPass() {
        // Votes that have ended since they were stored are closed once the platform runs.
        Waiting.until(ReleasedDataIT::overdue, List::isEmpty);

        Waiting.until(ReleasedDataIT::broken, List::isEmpty);
    }

    @Test
    void membersCanSignInAndVote() {
        SignedIn ada = ada();
        String path = publish(ada);

        Waiting.until(() -> ada.api().put(path + "/ballot", Map.of("choice", 1)), Reply::succeeded);

        assertThat(ada.api().get(path + "/ballot").orFail().text("choice")).isEqualTo("1");
    }

    /** Published proposals whose vote is over and has no result yet. */
    private static List<StoredRow> overdue() {
        try {
            return StoredRow.read(platform.stores(), Schema.PROPOSALS, OVERDUE);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The checks that fail. */
    private static List<String> broken() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8)) {
            new DataChecks(platform.stores(), out).run();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return said.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.strip().startsWith("BROKEN"))
                .toList();
    }

    /** The owner of the demo community. */
    private static SignedIn ada() {
        return SignedIn.signIn(platform.anyone(), "ada@example.org", ReleasedPlatform.PASSWORD);
    }

    /** Opens a vote in the demo community; returns the path of the proposal. */
    private static String publish(SignedIn author) {
        String space = platform.anyone().get(SPACE + "harbour").orFail().text("id");
        Map<String, Object> draft =
                Map.of(
                        "spaceId", space,
                        "title", "Does everything still work?",
                        "body",
                                "It was moved to the next version over night, and nothing may be missing.",
                        "system", "basic",
                        "endsAt", Instant.now().plus(1, ChronoUnit.HOURS).toString());
        String path = PROPOSAL + author.api().post("/api/v1/proposals", draft).orFail().text("id");
        author.api().post(path + "/publish", Map.of()).orFail();
        return path;
    }
}
