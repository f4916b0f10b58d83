package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.tally.system.VotingSystem;
import com.rechain.dao.tally.verify.check.CheckpointCheck;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.OwnReceipt;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * {@code ./dao secret vote}: encrypts and casts a ballot, after checking the vote's key, text and
 * rules against the public log.
 */
final class SecretVoteCommand {
    private static final List<String> SIDES = List.of("For", "Against", "Abstain", "Veto");

    private final PlatformClient platform;
    private final UUID proposalId;
    private final TrustedKeys trusted;
    private final Optional<Fingerprint> expectedGroup;
    private final String token;
    private final Findings findings;

    /**
     * @param group the fingerprint of the trustees' group, if the voter has given one
     */
    SecretVoteCommand(
            VerifyOptions options, Optional<String> group, String token, Findings findings)
            throws CannotVerifyException {
        platform = PlatformClient.of(options.source());
        proposalId = PlatformClient.proposalIn(options.source());
        trusted = options.keys();
        expectedGroup = group.flatMap(Fingerprint::parse);
        if (group.isPresent() && expectedGroup.isEmpty()) {
            throw new CannotVerifyException(
                    "--group needs the 32 digits and letters that the trustees see.");
        }
        this.token = token;
        this.findings = findings;
    }

    /** Casts the choice, which is JSON or "-" for standard input, and returns the receipt. */
    String run(String typed) throws CannotVerifyException, IOException, InterruptedException {
        JsonNode proposal = platform.call(proposalId, "", token, null);
        if (!(Rules.parse(proposal.path("rules")) instanceof Parsed.Accepted<Rules>(Rules rules)
                && rules.isSecret())) {
            throw new CannotVerifyException("This is no published secret vote.");
        }
        if (rules.token() != null) {
            throw new CannotVerifyException(
                    "A wallet must sign the ballots of this vote. Cast yours on its page.");
        }
        SecretVote vote = new SecretVote(proposalId, rules, proposal.path("choices").size());
        Choice choice =
                choice(
                        vote,
                        typed.equals("-") ? new String(System.in.readAllBytes(), UTF_8) : typed);
        JsonNode issued = platform.call(proposalId, "/ballot/credential", token, null);
        Election election = Election.parse(issued.path("election").asText());
        BrokenException.unless(
                vote.isHeldAs(election), "The platform has sent the election of another vote.");
        checkKey(election, issued.path("trustees").asText(), issued.path("setup").asText());
        checkWording(proposal, rules, issued.path("published").asText());
        checkSides(rules, Fields.texts(proposal, "choices"));
        String ballot =
                EncryptedBallot.encrypt(
                        election,
                        new Credential(issued.path("credential").asText()),
                        vote.ticks(choice));
        JsonNode receipt =
                platform.call(
                        proposalId, "/ballot", token, Messages.object().put("encrypted", ballot));
        BrokenException.unless(
                OwnReceipt.isOf(receipt, proposalId, EncryptedChoice.of(ballot)),
                "The ballot was sent, but the answer is not its receipt. It may not count.");
        return receipt.toString();
    }

    /** These systems count options by position, but voters choose by label. */
    private static void checkSides(Rules rules, List<String> choices) {
        boolean hasSides =
                rules.system() == SystemName.BASIC || rules.system() == SystemName.OPTIMISTIC;
        BrokenException.unless(
                !hasSides || choices.equals(SIDES.stream().limit(choices.size()).toList()),
                "Nothing was sent: the options of a vote for or against must be For, Against and Abstain, in this order.");
    }

    private void checkKey(Election election, String trusteesText, String setup)
            throws CannotVerifyException, InterruptedException {
        BrokenException.unless(
                !setup.isEmpty(),
                "Nothing was sent: the platform does not show the vote's key in its log. It may need an upgrade.");
        JsonNode record = Messages.parse(setup);
        BrokenException.unless(
                record.path("kind").asText().equals(VoteRecord.Kind.SECRET_SETUP.name())
                        && record.path("proposalId").asText().equals(proposalId.toString())
                        && record.path("electionHash").asText().equals(Sha256.hex(election.text()))
                        && record.path("trusteesHash").asText().equals(Sha256.hex(trusteesText))
                        && isLogged(new LogEntry(proposalId, Sha256.hex(setup))),
                "Nothing was sent: the key that the platform hands out is not the one in its log.");
        Trustees trustees = Trustees.check(trusteesText);
        BrokenException.unless(
                trustees.key().equals(election.key()),
                "Nothing was sent: the key is not that of the trustees.");
        Optional<SpaceTrustees> holders = SpaceTrustees.among(trustees, trusteesText);
        BrokenException.unless(
                expectedGroup.isEmpty()
                        || expectedGroup.equals(holders.map(SpaceTrustees::fingerprint)),
                "Nothing was sent: the key is not held by the group that you named.");
        holders.ifPresentOrElse(
                group ->
                        findings.progress(
                                "The key needs the server and %d of %d trustees, whose group is %s.",
                                group.threshold(), group.keys().size(), group.fingerprint()),
                () -> findings.progress("The server alone holds the key."));
    }

    /** The encrypted election has only option numbers, so check the text against the log. */
    private void checkWording(JsonNode proposal, Rules rules, String published)
            throws CannotVerifyException, InterruptedException {
        JsonNode record = Messages.parse(published.isEmpty() ? "{}" : published);
        BrokenException.unless(
                record.path("kind").asText().equals(VoteRecord.Kind.PUBLISHED.name())
                        && Stream.of("title", "choices")
                                .allMatch(name -> record.path(name).equals(proposal.path(name)))
                        && record.path("bodyHash")
                                .asText()
                                .equals(Sha256.hex(proposal.path("body").asText()))
                        && isLogged(new LogEntry(proposalId, Sha256.hex(published))),
                "Nothing was sent: the text or the options that the platform shows are not those in its log.");
        Instant end = Instant.parse(record.path("endsAt").asText());
        BrokenException.unless(
                record.path("rulesHash").asText().equals(rules.hash())
                        && (rules.chairEnds()
                                || !Instant.parse(proposal.path("endsAt").asText())
                                        .isAfter(
                                                end.plusSeconds(
                                                        rules.ending().extensionSeconds()))),
                "Nothing was sent: the rules or the end that the platform shows are not those in its log.");
        findings.progress(
                "The log has the vote %s with the options %s and the end %s.",
                record.path("title"), record.path("choices"), end);
    }

    private boolean isLogged(LogEntry entry) throws CannotVerifyException, InterruptedException {
        String proof =
                new String(platform.readLog("proof/" + proposalId + "/" + entry.hash()), UTF_8);
        List<NoteKey> published = platform.readKeys();
        return InclusionProof.parse(proof)
                .filter(found -> found.includes(entry))
                .flatMap(found ->
                        CheckpointCheck.signer(
                                found.checkpoint(),
                                trusted.isEmpty() ? published : trusted.among(published)))
                .isPresent();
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
}
