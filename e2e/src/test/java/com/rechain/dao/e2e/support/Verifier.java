package com.rechain.dao.e2e.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.rechain.dao.tally.verify.VerifyMain;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.stream.Stream;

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
        assertThat(output(platform, proposalId, token))
                .contains("NOT LOGGED")
                .doesNotContain("WRONG");
    }

    /** Checks that the log proves the result of a vote. */
    public static void assertVerified(
            String platform, String proposalId, String token, String... options) {
        assertThat(output(platform, proposalId, token, options))
                .contains("VERIFIED")
                .doesNotContain("WRONG");
    }

    /** Checks that the log proves a whole meeting of a public space. */
    public static void assertVerified(LetterMeeting meeting) {
        assertThat(ofPage("/m/" + meeting.id())).contains("\nVERIFIED: ").doesNotContain("WRONG");
    }

    /** The verifier's output for the page of a vote or a meeting in a public space. */
    public static String ofPage(String path, String... options) {
        return run("", Platform.url().resolve(path).toString(), options);
    }

    /** The verifier's output for the archive in a file, which it compares with the log. */
    public static String check(Path archive) {
        return run("", archive.toString(), "--log", Platform.url().toString());
    }

    private static String output(
            String platform, String proposalId, String token, String... options) {
        return run(token, platform + "/p/" + proposalId, options);
    }

    private static String run(String token, String subject, String... options) {
        String[] words =
                Stream.concat(Stream.of(subject), Stream.of(options)).toArray(String[]::new);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);

        assertThatCode(() -> VerifyMain.run(words, token, out, out)).doesNotThrowAnyException();
        return output.toString(UTF_8);
    }
}
