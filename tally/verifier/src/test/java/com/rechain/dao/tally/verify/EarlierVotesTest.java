package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verifier accepts votes that other programs have held: releases, and belenios-tool. */
class EarlierVotesTest {
    private static final Path CONTRACTS = Path.of("../../contracts");

    @TempDir private Path folder;

    @Test
    void archivesAndReceiptsOfTheFirstReleaseWithALogAreVerified() throws Exception {
        try (FileSystem release =
                FileSystems.newFileSystem(CONTRACTS.resolve("released/685fd273.zip"))) {
            assertThat(list(release.getPath("votes/decided")))
                    .hasSize(8)
                    .allSatisfy(
                            vote -> assertThat(verify(0, arguments(vote))).contains("\nVERIFIED"));
        }
    }

    /** Without a node, a token vote has no better verdict. ReleasedBackupIT checks its chain. */
    @ParameterizedTest
    @CsvSource({
        "votes/decided/secret, vote.json, 1, 0, VERIFIED",
        "votes/decided/sealed, vote.json, 2, 0, VERIFIED",
        "votes/decided/withdrawal, vote.json, 3, 0, VERIFIED",
        "votes/decided/meeting-item, vote.json, 4, 0, VERIFIED",
        "meetings/finished, meeting.json, 4, 0, VERIFIED",
        "votes/decided/token, vote.json, 5, 3, CHAIN NOT CHECKED"
    })
    void aReleasedArchiveOfEachFormatIsVerified(
            String name, String description, int format, int status, String verdict)
            throws Exception {
        try (FileSystem release =
                        FileSystems.newFileSystem(CONTRACTS.resolve("released/84c56053.zip"));
                FileSystem archive =
                        FileSystems.newFileSystem(release.getPath(name, "archive.zip"))) {
            assertThat(Files.readString(archive.getPath(description)))
                    .contains("\"format\":" + format);
            assertThat(verify(status, arguments(release.getPath(name))))
                    .contains("\n" + verdict + ": ")
                    .doesNotContain("WRONG");
        }
    }

    @Test
    void anElectionOfBeleniosToolHasItsTotals() throws Exception {
        String election = CONTRACTS.resolve("belenios/election.bel").toString();

        assertThat(verify(3, election))
                .contains("3 ballots have the totals [2, 40, 41, 0]")
                .doesNotContain("WRONG");
    }

    /** The archive of a vote, all its receipts, and the key of its platform. */
    private String[] arguments(Path vote) throws IOException {
        Path copies = Files.createDirectory(folder.resolve(vote.getFileName().toString()));
        List<String> words = new ArrayList<>();
        for (Path file : list(vote)) {
            String name = file.getFileName().toString();
            if (name.startsWith("receipt")) {
                words.add("--receipt");
            }
            words.add(Files.copy(file, copies.resolve(name)).toString());
            if (name.endsWith(".zip")) {
                try (FileSystem archive = FileSystems.newFileSystem(copies.resolve(name))) {
                    Files.readAllLines(archive.getPath("keys.txt"))
                            .forEach(key -> words.addAll(List.of("--key", key)));
                }
            }
        }
        return words.toArray(String[]::new);
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static String verify(int status, String... words) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        assertThat(VerifyMain.run(words, null, out, out))
                .as(() -> output.toString(UTF_8))
                .isEqualTo(status);
        return output.toString(UTF_8);
    }
}
