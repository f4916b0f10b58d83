package com.rechain.dao.voting.box;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.ballot.WeightedPatternTally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.Visibility;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.system.SecretSystem;
import com.rechain.dao.tally.system.VotingSystem;
import com.rechain.dao.voting.box.kind.VoteKind;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ballot box of a vote: its choices, rules and times as they were published. They never change.
 *
 * @param scheduledEnd the end as it was published; {@link BoxStatus#endsAt} has the current one
 * @param meeting the vote's meeting details; null outside meetings. Prefer {@link #kind}
 */
public record Box(
        UUID proposalId,
        UUID spaceId,
        List<String> choices,
        Rules rules,
        String rulesHash,
        Instant startsAt,
        Instant scheduledEnd,
        Instant publishedAt,
        List<String> labels,
        @Nullable MeetingPart meeting) {

    /** The length of a counter's key in the database, minus the length of a weight. */
    private static final int MAX_CHOICE_LENGTH = 2_500;

    /** The one counter of a secret vote. It counts only the turnout. */
    public static final String SECRET_COUNTER = new EncryptedChoice("").canonical();

    public Box {
        choices = List.copyOf(choices);
        labels = List.copyOf(labels);
    }

    public VotingSystem system() {
        return VotingSystem.of(rules.system());
    }

    /** Checks that a choice is valid and short enough for the key of a counter. */
    public BallotCheck check(JsonNode choice) {
        BallotCheck check = system().check(choice, choices.size(), rules);
        if (check instanceof BallotCheck.Valid(var valid)
                && valid.canonical().length() > MAX_CHOICE_LENGTH) {
            return BallotCheck.invalid(
                    "choice",
                    "ballot-size",
                    "The choice is too long. As JSON it may have at most %d characters."
                            .formatted(MAX_CHOICE_LENGTH));
        }
        return check;
    }

    public SecretVote secretVote() {
        return new SecretVote(proposalId, rules, choices.size());
    }

    public Tally emptyTally() {
        return rules.isSecret() ? new PatternTally() : system().emptyTally(choices.size());
    }

    /** Whether the quorum is met. For a secret vote, only a turnout quorum can be checked. */
    public boolean hasQuorum(Tally tally, Eligibility eligible) {
        return (rules.isSecret()
                        ? Arithmetic.quorum(
                                rules.quorum(),
                                Measures.ofLeader(tally.total(), Rational.ZERO, eligible))
                        : system().quorum(tally, rules, eligible))
                .holds();
    }

    /** The key of the tally counter that a ballot with this choice and weight is added to. */
    public String counter(String choice, BigInteger weight) {
        if (rules.isSecret()) {
            return SECRET_COUNTER;
        }
        return system().countsByWeight() && !isInUrn(choice)
                ? WeightedPatternTally.counter(parseChoice(choice), weight)
                : choice;
    }

    /** Whether a stored choice marks an anonymous vote: a paper slip or a raised hand. */
    public static boolean isInUrn(String stored) {
        return stored.startsWith("{\"" + Urn.FIELD);
    }

    public Choice parseChoice(String stored) {
        return parseChoice(StrictJson.parse(stored).orElseThrow());
    }

    /** Converts a stored choice from JSON. An encrypted choice counts for no option. */
    public Choice parseChoice(JsonNode stored) {
        if (rules.isSecret()) {
            return new Choice.Approved(Collections.emptySortedSet());
        }
        return switch (check(stored)) {
            case BallotCheck.Valid(var choice) -> choice;
            case BallotCheck.Invalid(var broken) ->
                    throw new IllegalStateException(
                            "a stored choice is not valid: " + broken.rule());
        };
    }

    public Decision decide(Tally tally, Eligibility eligible) {
        return system().decide(tally, choices.size(), rules, eligible);
    }

    /** Decides a secret vote from its decrypted totals. */
    public Decision decideSecret(List<BigInteger> totals, Count cast, Eligibility eligible) {
        return SecretSystem.of(rules).decide(secretVote().sums(totals, cast), rules, eligible);
    }

    /** The scale for showing scores. Pairwise wins are plain numbers; points have no unit. */
    public WeightScale scoreScale(WeightScale weights) {
        WeightScale points = new WeightScale(weights.decimals(), null);
        return switch (rules.system()) {
            case SCHULZE -> WeightScale.PLAIN;
            case COPELAND ->
                    rules.toJson().at("/method/normalised").asBoolean()
                            ? points
                            : WeightScale.PLAIN;
            case SCORE, BORDA, QUADRATIC -> points;
            case BASIC, OPTIMISTIC, SINGLE_CHOICE, APPROVAL, WEIGHTED, RANKED_CHOICE, STV, BUDGET ->
                    weights;
        };
    }

    /** Whether choices and scores are hidden until voting ends. */
    public boolean hidesUntilClose() {
        return rules.visibility() == Visibility.HIDDEN_UNTIL_CLOSE;
    }

    public VoteKind kind() {
        return VoteKinds.of(this);
    }
}
