package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The platform's claims about a vote, read from its archive. The checks compare them with the
 * public log.
 *
 * @param outcome the outcome that lists show
 * @param frame the vote's ids, options, rules and times
 * @param document the certified result, byte for byte
 */
public record ShownVote(
        String title, String body, String outcome, CertifiedResult frame, String document) {

    public static ShownVote read(Archive archive) {
        JsonNode vote = archive.read(ArchiveFile.VOTE, ShownVote::ofKnownFormat);
        Rules rules = archive.read(ArchiveFile.VOTE, text -> rules(archive.json("vote", text)));
        return archive.read(
                ArchiveFile.RESULT,
                document ->
                        new ShownVote(
                                vote.path("title").asText(),
                                vote.path("body").asText(),
                                vote.path("outcome").asText(),
                                frame(Fields.texts(vote, "choices"), rules, Fields.json(document)),
                                document));
    }

    public UUID id() {
        return frame.proposalId();
    }

    /** Whether the vote had no ballots and did not succeed, as an optimistic vote would. */
    public boolean decidesNothing() {
        return Fields.json(document()).at("/cast/ballots").asText().equals("0")
                && !outcome().equals("SUCCEEDED");
    }

    /**
     * False for a secret vote whose totals are still encrypted: its document has only times and
     * ids.
     */
    public boolean hasResult() {
        return !(rules().isSecret() && outcome.equals("TALLYING"));
    }

    /** Whether its rules use a feature newer than the log, so that it must be logged. */
    boolean needsLog() {
        return rules().isSecret() || needsFormat2();
    }

    /** Whether its rules use a feature newer than ballot labels, so that it needs them. */
    boolean needsFormat2() {
        return rules().oneMemberOneVote()
                || rules().provisions().leastBallots() > 1
                || rules().chairEnds()
                || rules().token() != null
                || rules().needsMeeting();
    }

    public Rules rules() {
        return frame.rules();
    }

    private static JsonNode ofKnownFormat(String text) {
        JsonNode vote = Fields.json(text);
        if (!Set.of(
                        ArchiveFile.FORMAT,
                        ArchiveFile.SEALED_FORMAT,
                        ArchiveFile.INELIGIBLE_FORMAT,
                        ArchiveFile.MEETING_FORMAT,
                        ArchiveFile.TOKEN_FORMAT)
                .contains(vote.path("format").asInt())) {
            throw new IllegalArgumentException(
                    "its format is "
                            + vote.path("format")
                            + ", which needs another version of this program");
        }
        return vote;
    }

    private static Rules rules(JsonNode vote) {
        if (Rules.parse(vote.path("rules")) instanceof Parsed.Accepted<Rules>(Rules rules)
                && VotingSystem.of(rules.system()).checkOptions(vote.path("choices").size(), rules)
                        instanceof Parsed.Accepted<Integer>
                && CanonicalJson.text(rules.toJson())
                        .equals(CanonicalJson.text(vote.path("rules")))) {
            return rules;
        }
        throw new IllegalArgumentException(
                "its rules are incomplete, or not valid for its choices");
    }

    private static CertifiedResult frame(List<String> choices, Rules rules, JsonNode result) {
        return new CertifiedResult(
                Fields.id(result, "proposalId"),
                Fields.id(result, "spaceId"),
                choices,
                rules,
                Fields.instant(result, "startsAt"),
                Fields.instant(result, "endsAt"),
                Fields.instant(result, "scheduledEndsAt"));
    }
}
