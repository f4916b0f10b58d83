package com.rechain.dao.e2e.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.rechain.dao.tally.verify.VerifyMain;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

/** Runs the verifier as an auditor does: as one jar, with the address of a proposal's page. */
public final class Verifier {
    private Verifier() {}

    /** What it prints. Fails unless it exits with 0. */
    public static String verify(Vote vote, String... options) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jar = DaoRoot.path().resolve("tally/target/dao-verify.jar").toString();
        return Command.of(
                        java,
                        "-jar",
                        jar,
                        Platform.url().resolve("/p/" + vote.proposalId()).toString())
                .run(options);
    }

    /** Checks that a vote from before the log is counted again to its result. */
    public static void assertNotLogged(String platform, String proposalId, String token) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        String[] address = {platform + "/p/" + proposalId};

        assertThatCode(() -> VerifyMain.run(address, token, out, out)).doesNotThrowAnyException();

        assertThat(output.toString(UTF_8)).contains("NOT LOGGED").doesNotContain("WRONG");
    }
}
