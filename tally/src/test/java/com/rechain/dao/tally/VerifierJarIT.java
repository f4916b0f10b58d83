package com.rechain.dao.tally;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped jar has only a part of Bouncy Castle, which must be enough to recover keys. */
class VerifierJarIT {

    private static final Path JAR = Path.of("target/dao-verify.jar");
    private static final String ARCHIVE =
            "api/v1/proposals/0198f6a2-7c00-7000-8000-5a17c3e9b001/ballots/export/archive";

    @Test
    void checksTheSignaturesOfHolders(@TempDir Path folder) throws Exception {
        Path archive = folder.resolve("archive.zip");
        try (FileSystem answers =
                FileSystems.newFileSystem(Path.of("../contracts/hostile/token-honest.zip"))) {
            Files.copy(answers.getPath(ARCHIVE), archive);
        }
        Process verifier =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-jar",
                                JAR.toString(),
                                archive.toString())
                        .redirectErrorStream(true)
                        .start();

        assertThat(verifier.getInputStream())
                .asString(UTF_8)
                .contains("CHAIN NOT CHECKED: ", "Anyone could have made this file");
        assertThat(verifier.waitFor()).isEqualTo(3);
    }

    @Test
    void staysSmall() throws IOException {
        assertThat(Files.size(JAR)).isLessThan(4_500_000);
    }
}
