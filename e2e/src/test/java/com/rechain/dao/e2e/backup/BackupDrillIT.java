package com.rechain.dao.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.backup.BackupProgram;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.LetterMeeting;
import com.rechain.dao.e2e.support.Picture;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The platform is backed up while people vote. Then it loses its data, is restored, and the votes
 * go on.
 */
@Isolated
class BackupDrillIT {
    private static final int VOTERS = 8;

    /** More than half of the voters, so that the vote is decided and ends. */
    private static final int ENOUGH = 5;

    private final Suite suite = Suite.get();
    private final Fleet fleet = suite.fleet();

    @TempDir private Path folder;

    @Test
    void resultsReceiptsPicturesAndMeetingsSurviveAndRunningVotesGoOn() throws Exception {
        Community club = Community.of(0);
        LetterMeeting finished = meeting(club);
        finished.voteByCode(Platform.anyone());
        finished.close(club.owner().api());
        Community community = Community.of(VOTERS - 1);
        Picture picture = Picture.uploaded(community);
        Vote ended = endedVote(community, picture);
        Vote running = community.openVote(Duration.ofHours(1), Community.UNTIL_DECIDED);
        List<SignedIn> voters = new ArrayList<>(community.members());
        voters.add(community.owner());
        running.cast(voters.get(0), Vote.FOR).orFail();
        running.cast(voters.get(1), Vote.FOR).orFail();
        String result = ended.result().body();
        String proposal = text(ended);
        JsonNode receipt = receipt(ended, community.owner());
        List<JsonNode> receipts = receipts(running, voters.subList(0, 2));
        byte[] image = picture.bytes();
        Vote secret = community.openVote(Duration.ofHours(1), Community.SECRET);
        secret.castInSecret(community.owner(), "2");
        LetterMeeting underWay = meeting(club);
        finished.finish(club.owner().api());
        Path earlier = Files.writeString(folder.resolve("checkpoint"), checkpoint());

        CompletableFuture<Integer> backup =
                CompletableFuture.supplyAsync(() -> program("backup", file()));
        running.cast(voters.get(2), Vote.FOR).orFail();
        running.cast(voters.get(3), Vote.FOR).orFail();
        assertThat(backup.get()).as(log()).isZero();

        Community later = Community.of(0);
        loseData();
        fleet.close();
        assertThat(program("restore", file(), "--replace")).as(log()).isZero();
        fleet.start(Progress.FOR_TESTS);
        Platform.awaitRecovery();

        // This takes the code, the agenda, the journal and the box.
        underWay.voteByCode(Platform.anyone());
        SignedIn chair = again(club.owner());
        underWay.close(chair.api());
        assertThat(ended.result().body()).isEqualTo(result);
        assertThat(text(ended)).isEqualTo(proposal);
        assertThat(receipt(ended, again(community.owner()))).isEqualTo(receipt);
        assertThat(receipts(running, again(voters.subList(0, 2)))).isEqualTo(receipts);
        assertThat(picture.bytes()).isEqualTo(image);
        assertThat(Platform.anyone().get("/api/v1/spaces/" + later.spaceId()).status())
                .isEqualTo(404);
        // Ballots from during the backup may be missing. Sent again, they count once.
        assertThat(running.tally().json().path("ballots").asInt())
                .isEqualTo(running.ballots().size());
        for (SignedIn voter : again(voters.subList(0, ENOUGH))) {
            running.cast(voter, Vote.FOR).orFail();
        }
        running.awaitState("COMPLETED");
        assertThat(running.result().text("outcome")).isEqualTo("SUCCEEDED");
        assertThat(Vote.scores(running.tally()))
                .containsExactly(Integer.toString(ENOUGH), "0", "0");
        assertThat(Verifier.verify(running, "--checkpoint", earlier.toString()))
                .contains("The log was restored from a backup", "VERIFIED");
        secret.castInSecret(again(voters.getFirst()), "1");
        assertThat(secret.ballots()).hasSize(2);
        Verifier.assertVerified(finished);
        underWay.finish(chair.api());
        Verifier.assertVerified(underWay);
    }

    private static LetterMeeting meeting(Community club) {
        return LetterMeeting.begin(club.owner().api(), club.spaceId().toString(), Map.of());
    }

    /** A vote that all three services know to have ended, on a proposal with a picture. */
    private static Vote endedVote(Community community, Picture picture) {
        Vote vote =
                community.openDraft(
                        Duration.ofHours(1),
                        Map.of(
                                "body",
                                "The plan for the garden, with a pond in its middle:\n\n![A pond](%s)"
                                        .formatted(picture.address()),
                                "rules",
                                Community.UNTIL_DECIDED));
        vote.cast(community.owner(), Vote.FOR).orFail();
        for (SignedIn member : community.members().subList(0, ENOUGH - 1)) {
            vote.cast(member, Vote.FOR).orFail();
        }
        vote.awaitState("COMPLETED");
        return vote;
    }

    private static String checkpoint() {
        return Platform.anyone().get("/log/checkpoint").orFail().body();
    }

    private static String text(Vote vote) {
        return Platform.anyone().get(vote.path()).orFail().text("body");
    }

    private static JsonNode receipt(Vote vote, SignedIn voter) {
        return Waiting.until(() -> voter.api().get(vote.path() + "/ballot"), Reply::succeeded)
                .json();
    }

    private static List<JsonNode> receipts(Vote vote, List<SignedIn> voters) {
        return voters.stream().map(voter -> receipt(vote, voter)).toList();
    }

    /** Access tokens end with a restore, passwords do not. */
    private static SignedIn again(SignedIn person) {
        return SignedIn.signIn(
                Platform.anyone(), person.handle() + "@example.org", Community.PASSWORD);
    }

    private static List<SignedIn> again(List<SignedIn> people) {
        return people.stream().map(BackupDrillIT::again).toList();
    }

    private void loseData() throws SQLException, IOException {
        try (Connection connection = suite.backing().primary().connect();
                Statement sql = connection.createStatement()) {
            sql.execute("DELETE FROM voting.ballot");
            sql.execute("DROP TABLE voting.result");
        }
        Files.move(suite.files(), folder.resolve("lost"));
    }

    private int program(String... arguments) {
        return new BackupProgram(DaoRoot.path(), suite.backing(), suite.files())
                .run(Redirect.appendTo(logFile()), arguments);
    }

    private String file() {
        return folder.resolve("backup.zip").toString();
    }

    private File logFile() {
        return folder.resolve("backup.log").toFile();
    }

    private String log() throws IOException {
        return logFile().exists() ? Files.readString(logFile().toPath()) : "";
    }
}
