package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.SecretCheck;
import com.rechain.dao.tally.verify.statement.Statements;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./dao verify}: checks the archive of a vote or a meeting, prints each discrepancy and one
 * verdict, and exits with 0 if there is none.
 */
public final class VerifyMain {
    private static final int WRONG = 1;
    private static final int CANNOT_CHECK = 2;
    private static final int NOT_LOGGED = 3;
    private static final int CHAIN_NOT_CHECKED = 3;
    private static final int NOT_PROVED = 4;

    private VerifyMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(arguments, System.getenv("DAO_TOKEN"), System.out, System.err));
    }

    /**
     * Runs the command as {@link #main} does, and returns its exit status.
     *
     * @param token an access token, for the vote of a private space
     */
    public static int run(
            String[] arguments, @Nullable String token, PrintStream out, PrintStream err)
            throws InterruptedException {
        if (List.of(arguments).contains("--help")) {
            out.println(VerifyOptions.USAGE);
            return 0;
        }
        Findings findings = new Findings(out, err);
        try {
            VerifyOptions options = VerifyOptions.parse(arguments);
            Verification.ArchiveFacts checked =
                    verify(options, PlatformClient.ARCHIVE, token, findings);
            if (checked.hasResult() && findings.discrepancies() == 0) {
                return passed(checked, findings, options.strict(), out);
            }
            if (!checked.hasResult()) {
                err.println("This vote has no result yet: its totals are still encrypted.");
            }
        } catch (CannotVerifyException e) {
            err.println(e.getMessage());
        } catch (Archive.UnreadableException e) {
            findings.progress("%s", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            err.println("Failed to read the archive: " + e.getMessage());
        } catch (OutOfMemoryError _) {
            err.println("The archive needs more memory. Start Java with more, such as -Xmx4g.");
        } catch (RuntimeException | StackOverflowError e) {
            findings.progress("The archive cannot be checked: %s", e);
        }
        return findings.discrepancies() > 0 ? failed(findings.discrepancies(), out) : CANNOT_CHECK;
    }

    /**
     * @param export the kind of archive to download if the source is a URL
     */
    static Verification.ArchiveFacts verify(
            VerifyOptions options, String export, @Nullable String token, Findings findings)
            throws CannotVerifyException, IOException, InterruptedException {
        String source = options.source();
        String log = options.logUrl();
        PlatformClient logServer = log == null ? null : PlatformClient.of(log);
        if (!PlatformClient.isUrl(source)) {
            return verify(Path.of(source), options, null, logServer, findings);
        }
        PlatformClient platform = PlatformClient.of(source);
        long since =
                Optional.ofNullable(options.ownCheckpoint())
                        .flatMap(Checkpoint::in)
                        .map(Checkpoint::size)
                        .orElse(0L);
        Path file = Files.createTempFile("vote-", ".zip");
        try {
            findings.progress("Downloading the archive");
            UUID requestedVoteId = platform.downloadArchive(source, export, since, token, file);
            return verify(
                    file,
                    options,
                    requestedVoteId,
                    logServer == null ? platform : logServer,
                    findings);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static Verification.ArchiveFacts verify(
            Path file,
            VerifyOptions options,
            @Nullable UUID requestedVoteId,
            @Nullable PlatformClient logServer,
            Findings findings)
            throws CannotVerifyException, IOException, InterruptedException {
        if (Files.isDirectory(file)) {
            return new Verification(options, findings)
                    .run(new Archive(file, findings), requestedVoteId, logServer);
        }
        if (!Files.isRegularFile(file)) {
            throw new CannotVerifyException("There is no file " + file + ".");
        }
        if (file.toString().endsWith(".bel")) {
            options.chain().check(Optional.empty(), findings);
            return verifyPublicData(file, findings);
        }
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            return new Verification(options, findings)
                    .run(new Archive(zip, findings), requestedVoteId, logServer);
        } catch (ZipException _) {
            throw new CannotVerifyException(
                    options.source()
                            + " is not the whole archive of a vote. Its download may have broken off.");
        }
    }

    /** Checks a {@code .bel} file: the public data of a Belenios election, without a log. */
    private static Verification.ArchiveFacts verifyPublicData(Path file, Findings findings) {
        Optional<PublicData> data = SecretCheck.read(() -> Files.newInputStream(file), findings);
        Optional<List<BigInteger>> totals = data.map(PublicData::totals);
        totals.ifPresent(found ->
                findings.note(
                        "%,d ballots have the totals %s",
                        data.orElseThrow().counted().size(), found));
        return new Verification.ArchiveFacts(
                false,
                data.isEmpty() || totals.isPresent(),
                false,
                false,
                false,
                Optional.empty(),
                new Statements(false));
    }

    private static int failed(long discrepancies, PrintStream out) {
        out.println(
                "FAILED: "
                        + discrepancies
                        + (discrepancies == 1 ? " discrepancy." : " discrepancies."));
        return WRONG;
    }

    private static int passed(
            Verification.ArchiveFacts checked, Findings findings, boolean strict, PrintStream out) {
        List<String> limits = findings.limits();
        String unproved =
                limits.isEmpty()
                        ? ""
                        : " The log of this vote cannot prove "
                                + String.join(", or ", limits)
                                + ".";
        checked.statements().print(findings);
        unproved +=
                Stream.concat(checked.statements().summary().stream(), findings.caveats().stream())
                        .map(caveat -> " " + caveat)
                        .collect(Collectors.joining());
        if (!checked.isLogged()) {
            out.println(
                    "NOT LOGGED: the result follows from the ballots, but the log does not have this vote from its beginning."
                            + (checked.isSearched()
                                    ? ""
                                    : " Anyone could have made this file; --log shows whether the platform has logged the vote."));
            return NOT_LOGGED;
        }
        if (checked.needsNode()) {
            out.println(
                    "CHAIN NOT CHECKED: the result follows from the ballots, but only a node can confirm the block, the holders, their weights and delegates, and the signatures of contracts. Add --rpc with its URL, and --scan."
                            + (checked.isAnchored()
                                    ? ""
                                    : " Anyone could have made this file, so add --log or --key too.")
                            + unproved);
            return CHAIN_NOT_CHECKED;
        }
        if (!checked.isAnchored()) {
            out.println(
                    "UNCONFIRMED: the archive agrees with itself, but anyone could have made it. Add --log with the address of the platform, or --key with the fingerprint from the minutes or a receipt."
                            + unproved);
            return strict ? NOT_PROVED : 0;
        }
        out.println(
                (limits.isEmpty() ? "VERIFIED" : "VERIFIED WITH LIMITS")
                        + (checked.isSearched()
                                ? ": the result follows from the ballots in the log."
                                : ": the platform has signed this vote, and the result follows from its ballots. Only --log shows that the platform has not logged further ballots or another result.")
                        + unproved);
        return strict && !limits.isEmpty() ? NOT_PROVED : 0;
    }
}
