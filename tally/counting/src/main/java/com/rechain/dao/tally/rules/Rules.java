package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of one vote. When they are frozen, they are stored as canonical JSON and identified by
 * its SHA-256. So a later change of a space's settings never affects a running or past vote.
 *
 * @param method the settings of the system; null if it has none
 * @param minimumApproval the weight in favour that is also needed; null for none
 * @param approval required for basic votes; in systems whose scores are weight, an additional
 *     threshold for the leading option
 * @param edition the version of the counting rules; always the current one if it makes no
 *     difference
 */
public record Rules(
        SystemName system,
        @Nullable Method method,
        QuorumRule quorum,
        @Nullable ApprovalRule approval,
        @Nullable MinimumApproval minimumApproval,
        ChangeOfVote changeOfVote,
        Visibility visibility,
        TieRule ties,
        Provisions provisions,
        Edition edition) {

    public Rules {
        edition = Edition.matters(system, ties) ? edition : Edition.CURRENT;
    }

    /** Rules of the current edition. */
    public Rules(
            SystemName system,
            @Nullable Method method,
            QuorumRule quorum,
            @Nullable ApprovalRule approval,
            @Nullable MinimumApproval minimumApproval,
            ChangeOfVote changeOfVote,
            Visibility visibility,
            TieRule ties,
            Provisions provisions) {
        this(
                system,
                method,
                quorum,
                approval,
                minimumApproval,
                changeOfVote,
                visibility,
                ties,
                provisions,
                Edition.CURRENT);
    }

    /** Rules of the current edition, without optional parts. */
    public Rules(
            SystemName system,
            @Nullable Method method,
            QuorumRule quorum,
            @Nullable ApprovalRule approval,
            @Nullable MinimumApproval minimumApproval,
            ChangeOfVote changeOfVote,
            Visibility visibility,
            TieRule ties) {
        this(
                system,
                method,
                quorum,
                approval,
                minimumApproval,
                changeOfVote,
                visibility,
                ties,
                Provisions.USUAL);
    }

    public static Rules defaultsFor(SystemName system) {
        ApprovalRule approval =
                switch (system) {
                    case BASIC -> ApprovalRule.SIMPLE_MAJORITY;
                    case OPTIMISTIC,
                            SINGLE_CHOICE,
                            APPROVAL,
                            WEIGHTED,
                            QUADRATIC,
                            SCORE,
                            BORDA,
                            RANKED_CHOICE,
                            STV,
                            COPELAND,
                            SCHULZE,
                            BUDGET ->
                            null;
                };
        return new Rules(
                system,
                Method.defaultFor(system),
                system == SystemName.OPTIMISTIC
                        ? QuorumRule.OBJECTION_OF_A_FIFTH
                        : QuorumRule.NOTHING_NEEDED,
                approval,
                null,
                ChangeOfVote.UNTIL_CLOSE,
                Visibility.PUBLIC_LIVE,
                TieRule.DEFEAT);
    }

    /** Reads complete rules. The result names every missing, unknown or wrong field. */
    public static Parsed<Rules> parse(String json) {
        return switch (StrictJson.parse(json)) {
            case Parsed.Accepted<JsonNode>(JsonNode node) -> parse(node);
            case Parsed.Refused<JsonNode>(var faults) -> new Parsed.Refused<>(faults);
        };
    }

    public static Parsed<Rules> parse(JsonNode json) {
        return new RulesReader(json).read(AddedRule.ALL);
    }

    /**
     * Reads rules in which fields, or parts of the method, are missing. They are taken from the
     * {@link Preset} that the rules name, or else from {@link #defaultsFor the defaults of the
     * system}. Complete rules, such as those of an earlier vote, are used as they are.
     */
    public static Parsed<Rules> parseWithDefaults(SystemName system, JsonNode partial) {
        if (!(partial instanceof ObjectNode given)) {
            return Parsed.refused("", "object", "An object is expected.");
        }
        if (parse(given) instanceof Parsed.Accepted<Rules>) {
            return sameSystem(system, given);
        }
        return switch (base(system, given.path("preset"))) {
            case Parsed.Refused<Rules>(var faults) -> new Parsed.Refused<>(faults);
            case Parsed.Accepted<Rules>(Rules base) -> sameSystem(system, complete(base, given));
        };
    }

    private static Parsed<Rules> base(SystemName system, JsonNode preset) {
        if (preset.isMissingNode()) {
            return new Parsed.Accepted<>(defaultsFor(system));
        }
        Optional<Preset> named = Coded.find(Preset.class, preset.asText());
        if (!preset.isTextual() || named.isEmpty()) {
            return Parsed.refused(
                    "preset",
                    "one-of",
                    "One of %s is expected.".formatted(Coded.codes(Preset.class)));
        }
        Rules rules = named.get().rules();
        return rules.system() == system
                ? new Parsed.Accepted<>(rules)
                : Parsed.refused(
                        "preset",
                        "same-system",
                        "This preset is for the voting system %s, but the proposal uses %s."
                                .formatted(rules.system().code(), system.code()));
    }

    private static Parsed<Rules> sameSystem(SystemName system, ObjectNode complete) {
        return complete.path("system").asText().equals(system.code())
                ? parse(complete)
                : Parsed.refused(
                        "system",
                        "same-system",
                        "The rules must have the voting system of the proposal, which is %s."
                                .formatted(system.code()));
    }

    private static ObjectNode complete(Rules base, ObjectNode given) {
        ObjectNode complete = base.toJson().put("edition", Edition.CURRENT.code());
        if (given.has("secret") || given.path("paper").booleanValue()) {
            complete.put("visibility", Visibility.HIDDEN_UNTIL_CLOSE.code());
        }
        if (given.has("token")
                && TokenRule.parse(given.get("token"))
                        instanceof Parsed.Accepted<TokenRule>(var token)) {
            token.delegationRule().write(complete.putObject("delegation"));
        }
        complete.setAll(given);
        complete.remove("preset");
        if (base.toJson().get("method") instanceof ObjectNode usual
                && given.get("method") instanceof ObjectNode asked) {
            complete.set("method", usual.setAll(asked));
        }
        return complete;
    }

    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("system", system.code());
        if (method != null) {
            json.set("method", MethodJson.of(method));
        }
        if (hasSecondRound()) {
            json.withObjectProperty("method").put("secondRound", true);
        }
        quorum.write(json.putObject("quorum"));
        if (approval != null) {
            approval.write(json.putObject("approval"));
        }
        if (minimumApproval != null) {
            minimumApproval.write(json.putObject("minimumApproval"));
        }
        json.put("changeOfVote", changeOfVote.code());
        json.put("visibility", visibility.code());
        json.put("ties", ties.code());
        provisions.write(json);
        if (edition != Edition.FIRST && Edition.matters(system, ties)) {
            json.put("edition", edition.code());
        }
        return json;
    }

    /** Returns a copy with the current edition, for a new vote. */
    public Rules renewed() {
        return new Rules(
                system,
                method,
                quorum,
                approval,
                minimumApproval,
                changeOfVote,
                visibility,
                ties,
                provisions);
    }

    /** The token whose holders vote; null if the members of the space do. */
    public @Nullable TokenRule token() {
        return provisions.token();
    }

    public DelegationRule delegation() {
        return provisions.delegation();
    }

    /** Whether people with an open personal invitation at the start are part of the electorate. */
    public boolean inviteesEligible() {
        return provisions.inviteesEligible();
    }

    /** Whether each voter has one whole vote, whatever weight the space gives them. */
    public boolean oneMemberOneVote() {
        return provisions.oneMemberOneVote();
    }

    /** Whether ballots are encrypted, and only their totals are decrypted. */
    public boolean isSecret() {
        return provisions.secret() != null;
    }

    /** Whether the quorum counts voters whose weight a delegate has cast. */
    public boolean countsRepresented() {
        return quorum.base() == QuorumBase.PRESENT_OR_REPRESENTED;
    }

    /** Whether the quorum or the majority is of those who attend a meeting. */
    public boolean countsPresent() {
        return quorum.base() == QuorumBase.PRESENT
                || quorum.base() == QuorumBase.PRESENT_WEIGHT
                || (approval != null && approval.base() == ApprovalBase.PRESENT_WEIGHT);
    }

    /** Whether a chair can close and extend the vote. */
    public boolean chairEnds() {
        return provisions.chairEnds();
    }

    /** Whether tellers can enter ballots after the end. */
    public boolean allowsPaper() {
        return provisions.paper();
    }

    /** How many members one delegate can represent; 0 for any number. */
    public long mostOwners() {
        return provisions.mostOwners();
    }

    /** Whether the rules work only in a meeting, with its officers and attendance log. */
    public boolean needsMeeting() {
        return allowsPaper() || mostOwners() > 0 || countsPresent();
    }

    /** The seats of an election; 0 for any other vote. */
    public int seats() {
        return switch (method) {
            case Method.Electing election -> election.seats();
            case Method.Seats election -> election.seats();
            case null, default -> 0;
        };
    }

    /** Whether another vote fills the seats for which too few reach the thresholds. */
    public boolean hasSecondRound() {
        return method instanceof Method.Electing && provisions.secondRound();
    }

    /** Whether the vote fills seats. */
    public boolean isElection() {
        return seats() > 0;
    }

    /** The option numbers of an election's candidates: all but the default option. */
    public List<Integer> candidates(int options) {
        DefaultOption none = provisions.defaultOption();
        return IntStream.rangeClosed(1, isElection() ? options : 0)
                .filter(option -> none == null || option != none.among(options))
                .boxed()
                .toList();
    }

    public EndingRule ending() {
        return provisions.ending();
    }

    /** The RFC 8785 text that is hashed and stored. */
    public String canonical() {
        return CanonicalJson.text(toJson());
    }

    /**
     * The identifier of the rules: the SHA-256 of the canonical text, in lower-case hexadecimal.
     */
    public String hash() {
        return Sha256.hex(canonical());
    }
}
