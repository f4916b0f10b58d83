package com.rechain.dao.e2e.strangers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.LetterMeeting;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Schemathesis sends requests that it derives from {@code /openapi.json}, as the owner of a space.
 * No answer is a 5xx or outside the contract. {@code -Ddao.seed} draws other requests.
 */
@Isolated("loads the whole platform")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class SchemathesisIT {
    private static final Path PROGRAM =
            Path.of(
                    System.getProperty("user.home"),
                    ".cache/rechain-dao/strangers/bin/schemathesis");
    private static final String SEED = System.getProperty("dao.seed", "51");

    /** After these, most other requests would only be refused. */
    private static final String ENDING =
            "^(signOut|signOutEverywhere|closeMyAccount|cancelProposal|leaveSpace|removeMember|banUser)$";

    @TempDir private Path folder;
    private Community community;

    @BeforeEach
    void needsTheProgram() {
        assumeTrue(
                Files.isExecutable(PROGRAM), "needs Schemathesis: e2e/src/test/install-strangers");
        community = Community.of(1);
    }

    @Test
    void withTheIdsOfThingsThatExist() throws IOException {
        String ids = realIds();

        fuzz(ids, "--exclude-operation-id-regex", ENDING, "--phases", "examples,coverage,fuzzing");
        community.owner().api().get("/api/v1/users/me").orFail();
        fuzz(ids, "--include-operation-id-regex", ENDING, "--phases", "coverage,fuzzing");
    }

    @Test
    void withMadeUpIds() throws IOException {
        fuzz("", "--exclude-operation-id-regex", ENDING, "--phases", "fuzzing");
    }

    private String realIds() {
        Vote vote = community.openVote(Duration.ofHours(1));
        SignedIn member = community.members().getFirst();
        vote.cast(member, Vote.FOR).orFail();
        String comment =
                member.api()
                        .post(vote.path() + "/comments", Map.of("body", "A comment"))
                        .orFail()
                        .text("id");
        LetterMeeting meeting =
                LetterMeeting.begin(
                        community.owner().api(),
                        community.spaceId().toString(),
                        Map.of(
                                "paper",
                                true,
                                "officers",
                                Map.of("tellerIds", List.of(member.id()))));
        return """
        [parameters]
        idOrSlug = "%1$s"
        spaceId = "%1$s"
        "path.id" = "%2$s"
        userId = "%3$s"
        commentId = "%4$s"
        meetingId = "%5$s"
        [[operations]]
        include-path-regex = "^/api/v1/meetings/"
        parameters = { "path.id" = "%5$s", proposalId = "%6$s", memberId = "%3$s" }
        """
                .formatted(
                        community.spaceId(),
                        vote.proposalId(),
                        member.id(),
                        comment,
                        meeting.id(),
                        meeting.voteId());
    }

    private void fuzz(String ids, String... options) throws IOException {
        Path configuration =
                Files.writeString(
                        folder.resolve("schemathesis.toml"),
                        Files.readString(Programs.FILES.resolve("schemathesis.toml")) + ids);
        String report =
                Command.of(
                                PROGRAM.toString(),
                                "--config-file",
                                configuration.toString(),
                                "--no-color",
                                "run",
                                Platform.url() + "/openapi.json",
                                "--seed",
                                SEED,
                                "--max-examples",
                                "5")
                        .with("DAO_TOKEN", community.owner().accessToken())
                        .with("HYPOTHESIS_STORAGE_DIRECTORY", folder.toString())
                        .with(
                                "SCHEMATHESIS_HOOKS",
                                Programs.FILES.resolve("schemathesis_hooks.py").toString())
                        .with("PYTHONDONTWRITEBYTECODE", "1")
                        .with("no_proxy", "*")
                        .run(options);
        System.out.println(report);
        assertThat(report).containsPattern("\\d\\d+ generated");
    }
}
