package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.group.Base58;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import com.rechain.dao.tally.system.VotingSystem;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./dao secret}: casts an encrypted ballot, or does a trustee's part in opening a result.
 * Both check what the platform hands them first.
 */
public final class SecretMain {
    static final String USAGE =
            """
            Usage: ./dao secret vote <address of a proposal> <choice>
                     encrypts a choice, such as 1 or [2,3], casts it, and prints the receipt
                   ./dao secret open <address of a proposal> <recovery sheet, or a file with its code>
                     checks the log and every ballot, and sends this trustee's part of the decryption
            Both need an access token in DAO_TOKEN. With - as the choice, it is read from the standard input.\
            """;

    private final String address;
    private final PlatformClient platform;
    private final UUID proposalId;
    private final String token;

    private SecretMain(String address, String token) throws CannotVerifyException {
        this.address = address;
        this.token = token;
        platform = PlatformClient.of(address);
        proposalId = PlatformClient.proposalIn(address);
    }

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(arguments, System.getenv("DAO_TOKEN"), System.out, System.err));
    }

    /** Runs the command as {@link #main} does, and returns its exit status. */
    public static int run(
            String[] arguments, @Nullable String token, PrintStream out, PrintStream err)
            throws InterruptedException {
        boolean asksForHelp = List.of(arguments).contains("--help");
        if (asksForHelp
                || arguments.length != 3
                || !Set.of("vote", "open").contains(arguments[0])
                || token == null) {
            (asksForHelp ? out : err).println(USAGE);
            return asksForHelp ? 0 : 2;
        }
        try {
            SecretMain command = new SecretMain(arguments[1], token);
            out.println(
                    arguments[0].equals("vote")
                            ? command.vote(arguments[2])
                            : command.open(arguments[2], new Findings(out, err)));
            return 0;
        } catch (CannotVerifyException
                | IOException
                | Archive.UnreadableException
                | BrokenException e) {
            err.println(String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", "?"));
            return 1;
        }
    }

    private String vote(String typed)
            throws CannotVerifyException, IOException, InterruptedException {
        JsonNode proposal = platform.call(proposalId, "", token, null);
        if (!(Rules.parse(proposal.path("rules")) instanceof Parsed.Accepted<Rules>(Rules rules)
                && rules.isSecret())) {
            throw new CannotVerifyException("This is no published secret vote.");
        }
        SecretVote vote = new SecretVote(proposalId, rules, proposal.path("choices").size());
        Choice choice =
                choice(
                        vote,
                        typed.equals("-") ? new String(System.in.readAllBytes(), UTF_8) : typed);
        JsonNode handed = platform.call(proposalId, "/ballot/credential", token, null);
        Election election = Election.parse(handed.path("election").asText());
        BrokenException.unless(
                vote.isHeldAs(election), "The platform has sent the election of another vote.");
        String ballot =
                EncryptedBallot.encrypt(
                        election,
                        new Credential(handed.path("credential").asText()),
                        vote.ticks(choice));
        return platform.call(
                        proposalId, "/ballot", token, Messages.object().put("encrypted", ballot))
                .toString();
    }

    private static Choice choice(SecretVote vote, String typed) throws CannotVerifyException {
        if (!(StrictJson.parse(typed) instanceof Parsed.Accepted<JsonNode>(JsonNode json))) {
            throw new CannotVerifyException(
                    "The choice must be JSON, such as 1, [2,3] or {\"1\":5}.");
        }
        return switch (VotingSystem.of(vote.rules().system())
                .check(json, vote.options(), vote.rules())) {
            case BallotCheck.Valid(Choice choice) -> choice;
            case BallotCheck.Invalid(Fault broken) ->
                    throw new CannotVerifyException(broken.message());
        };
    }

    private String open(String file, Findings findings)
            throws CannotVerifyException, IOException, InterruptedException {
        String code =
                VerifyOptions.text(file)
                        .lines()
                        .map(line -> line.replaceAll("[\\h-]", ""))
                        .filter(Base58::isWhole)
                        .findFirst()
                        .orElseThrow(() ->
                                new CannotVerifyException(
                                        file
                                                + " has no line with the 22 characters of a trustee's code."));
        BigInteger share =
                new TrusteeSeed(code)
                        .open(
                                platform.call(proposalId, "/secret/share", token, null)
                                        .path("share")
                                        .asText());
        Verification.Checked checked =
                VerifyMain.verify(
                        VerifyOptions.parse(new String[] {address}),
                        PlatformClient.ENCRYPTED_ARCHIVE,
                        token,
                        findings);
        PublicData data =
                checked.secret()
                        .filter(_ -> checked.isLogged() && findings.discrepancies() == 0)
                        .orElseThrow(() ->
                                new CannotVerifyException(
                                        "Nothing was decrypted, because the checks have failed."));
        BrokenException.unless(
                data.trustees().keys().contains(Point.of(share)),
                "This code is of no trustee of this vote.");
        platform.call(
                proposalId,
                "/secret/decryption",
                token,
                Messages.object()
                        .put(
                                "decryption",
                                PartialDecryption.make(data.election(), data.tally(), share)));
        return String.format(
                Locale.ROOT,
                "Your part for the totals of %,d ballots is sent.",
                data.counted().size());
    }
}
