package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.SecretCheck;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./dao verify}: checks the archive of a vote, prints each discrepancy and one verdict, and
 * exits with 0 only if the log proves the result.
 */
public final class VerifyMain {
    private static final int WRONG = 1;
    private static final int CANNOT_CHECK = 2;
    private static final int NOT_LOGGED = 3;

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
            Verification.Checked checked =
                    verify(VerifyOptions.parse(arguments), PlatformClient.ARCHIVE, token, findings);
            if (checked.hasResult()) {
                return verdict(findings.discrepancies(), checked.isLogged(), out);
            }
            err.println("This vote has no result yet: its totals are still encrypted.");
        } catch (CannotVerifyException e) {
            err.println(e.getMessage());
        } catch (Archive.UnreadableException e) {
            findings.progress("%s", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            err.println("Failed to read the archive: " + e.getMessage());
        }
        return findings.discrepancies() > 0
                ? verdict(findings.discrepancies(), true, out)
                : CANNOT_CHECK;
    }

    /**
     * @param export which archive is downloaded from an address
     */
    static Verification.Checked verify(
            VerifyOptions options, String export, @Nullable String token, Findings findings)
            throws CannotVerifyException, IOException, InterruptedException {
        String source = options.source();
        String log = options.log();
        PlatformClient searched = log == null ? null : PlatformClient.of(log);
        if (!PlatformClient.isAddress(source)) {
            return verify(Path.of(source), options, null, searched, findings);
        }
        PlatformClient platform = PlatformClient.of(source);
        UUID proposalId = PlatformClient.proposalIn(source);
        long since =
                Optional.ofNullable(options.earlier())
                        .flatMap(Checkpoint::in)
                        .map(Checkpoint::size)
                        .orElse(0L);
        Path file = Files.createTempFile("vote-", ".zip");
        try {
            findings.progress("Downloading the archive");
            platform.downloadArchive(proposalId, export, since, token, file);
            return verify(
                    file, options, proposalId, searched == null ? platform : searched, findings);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static Verification.Checked verify(
            Path file,
            VerifyOptions options,
            @Nullable UUID asked,
            @Nullable PlatformClient searched,
            Findings findings)
            throws CannotVerifyException, IOException, InterruptedException {
        if (!Files.isRegularFile(file)) {
            throw new CannotVerifyException(
                    "There is no file "
                            + file
                            + ". Give the archive as it was downloaded, without unpacking it.");
        }
        if (file.toString().endsWith(".bel")) {
            return verifyPublicData(file, findings);
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return new Verification(options, findings)
                    .run(new Archive(zip, findings), asked, searched);
        } catch (ZipException _) {
            throw new CannotVerifyException(
                    options.source()
                            + " is not the whole archive of a vote. Its download may have broken off.");
        }
    }

    /** The public data of a Belenios election, without a log around them. */
    private static Verification.Checked verifyPublicData(Path file, Findings findings) {
        Optional<PublicData> data = SecretCheck.read(() -> Files.newInputStream(file), findings);
        Optional<List<BigInteger>> totals = data.map(PublicData::totals);
        totals.ifPresent(found ->
                findings.note(
                        "%,d ballots have the totals %s",
                        data.orElseThrow().counted().size(), found));
        return new Verification.Checked(false, data.isEmpty() || totals.isPresent(), data);
    }

    private static int verdict(long discrepancies, boolean isLogged, PrintStream out) {
        if (discrepancies > 0) {
            out.println(
                    "FAILED: "
                            + discrepancies
                            + (discrepancies == 1 ? " discrepancy." : " discrepancies."));
            return WRONG;
        }
        out.println(
                isLogged
                        ? "VERIFIED: the result follows from the ballots in the log."
                        : "NOT LOGGED: the result follows from the ballots, but the log does not have this vote from its beginning.");
        return isLogged ? 0 : NOT_LOGGED;
    }
}
