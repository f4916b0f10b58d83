package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.e2e.support.LetterMeeting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The backup of a released version is restored, and the API shows all of it. It needs the embedded
 * servers: the backups come from MariaDB, and the restore refuses to load them into MySQL.
 */
@Isolated("starts a platform of its own")
@ParameterizedClass
@MethodSource("com.rechain.dao.e2e.released.backup.BackupFile#due")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedBackupIT {
    private static RestoredPlatform platform;

    @Parameter BackupFile backup;

    @BeforeParameterizedClassInvocation
    static void restore(BackupFile backup) throws IOException, SQLException {
        Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
        platform = new RestoredPlatform(backup, Files.createTempDirectory(target, "restored-"));
        Runtime.getRuntime().addShutdownHook(new Thread(platform::close));
        platform.start();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        if (platform != null) {
            platform.close();
        }
    }

    @Order(1)
    @TestFactory
    Stream<DynamicTest> everyRowIsShownAsStored() {
        return RowCheck.all().stream()
                .filter(check -> backup.tables().contains(check.table()))
                .map(check -> DynamicTest.dynamicTest(check.table(), () -> check.run(platform)));
    }

    @Order(2)
    @Test
    void membersAreNotifiedOfANewVoteAndCanVote() {
        NewVote.assertWorks(platform);
    }

    @Order(3)
    @Test
    void anOldSpaceHoldsAMeetingWithAMemberWithoutAnAddress() {
        String space = backup.row("users.space", "slug", "harbour").text("id");

        LetterMeeting.begin(platform.signIn(platform.ownerOf(space)).api(), space, Map.of())
                .voteByCode(platform.anyone());
    }

    /** They run side by side, because each mostly waits for its votes to close. */
    @Order(4)
    @Test
    void runningMeetingsAndTokenVotesReachVerifiedResults() {
        List<Runnable> endings = new ArrayList<>();
        RunningMeeting.all(platform).forEach(meeting -> endings.add(meeting::finish));
        RunningTokenVote.all(platform).forEach(vote -> endings.add(vote::finish));

        assertThat(endings).hasSize(backup.tables().contains("proposals.meeting") ? 3 : 0);
        Parallel.run(endings);
    }
}
