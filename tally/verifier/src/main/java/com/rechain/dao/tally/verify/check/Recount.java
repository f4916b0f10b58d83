package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.SealedDecision;
import com.rechain.dao.tally.system.SecretSystem;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Counts the ballots again, decides the vote, and compares that with the certified result. */
final class Recount {
    private final ShownVote vote;
    private final @Nullable SecretCheck secret;
    private final Findings findings;
    private final VotingSystem system;
    private final int options;
    private final Tally tally;
    private Count cast = Count.ZERO;
    private Optional<Urn> urn = Optional.empty();
    private Count inUrn = Count.ZERO;
    private boolean staysSealed;

    Recount(ShownVote vote, @Nullable SecretCheck secret, Findings findings) {
        this.vote = vote;
        this.secret = secret;
        this.findings = findings;
        system = VotingSystem.of(vote.rules().system());
        options = vote.frame().choices().size();
        tally = system.emptyTally(options);
    }

    /** A ballot without weight is not counted. */
    void add(UUID voterId, JsonNode choice, BigInteger weight) {
        Count count = weight.signum() > 0 ? Count.ofOne(weight) : Count.ZERO;
        cast = cast.plus(count);
        if (secret == null) {
            switch (system.check(choice, options, vote.rules())) {
                case BallotCheck.Valid(Choice valid) -> {
                    if (!count.isZero()) {
                        tally.add(valid, count);
                    }
                }
                case BallotCheck.Invalid(Fault broken) ->
                        findings.add(
                                "The ballot of %s is not valid: %s", voterId, broken.message());
            }
        } else if (!count.isZero()) {
            secret.checkCountedBallot(voterId, choice, weight);
        }
    }

    void addUrn(Urn counted, Count ballots) {
        urn = Optional.of(counted);
        inUrn = ballots;
    }

    boolean staysSealed() {
        return staysSealed;
    }

    void finish(Eligibility eligible, String electorateRoot, int ballots, RecordCheck records) {
        if (findings.require(
                cast.plus(inUrn).weight().compareTo(eligible.weight()) <= 0,
                "The result does not follow from the ballots: they have more weight than the electorate.")) {
            decide(eligible, records)
                    .ifPresent(ruling -> {
                        compare(
                                Fields.json(vote.document()),
                                Fields.json(
                                        vote.frame().document(eligible, electorateRoot, ruling)));
                        findings.require(
                                ruling.verdict().name().equals(vote.outcome()),
                                "The platform shows %s, and the recount gives %s.",
                                vote.outcome(),
                                ruling.verdict());
                        findings.note(
                                "%,d ballots of %,d voters, counted again: %s",
                                ballots, eligible.voters(), ruling.verdict());
                    });
        }
    }

    private Optional<Ruling> decide(Eligibility eligible, RecordCheck records) {
        Rules rules = vote.rules();
        if (secret == null) {
            return Optional.of(
                    Ruling.counted(
                            urn.isPresent()
                                    ? urn.get().decide(rules, tally, inUrn, eligible)
                                    : system.decide(tally, options, rules, eligible)));
        }
        Optional<Ruling> sealed =
                urn.isPresent()
                        ? urn.get().withoutDecrypting(rules, cast, inUrn, eligible)
                        : SealedDecision.of(rules, options, cast, eligible);
        Optional<Sums> sums = secret.finish();
        staysSealed = sealed.isPresent();
        if (!vote.hasResult() || secret.data().isEmpty()) {
            return Optional.empty();
        }
        if (sums.isEmpty()) {
            findings.require(staysSealed, "The result was never decrypted.");
            return sealed;
        }
        if (staysSealed
                && findings.require(
                        !records.isFormat2(),
                        "The totals were decrypted, though too few have voted for that.")) {
            records.cannotProve("that decrypting the totals of so few ballots was allowed");
        }
        // Skip sums of other ballots: that is already reported, and their weight may be impossible.
        return sums.filter(found -> found.cast().equals(cast))
                .map(found ->
                        urn.isPresent()
                                ? urn.get().decide(rules, found, inUrn, eligible)
                                : SecretSystem.of(rules).decide(found, rules, eligible))
                .map(Ruling::counted);
    }

    private void compare(JsonNode certified, JsonNode counted) {
        Set<String> fields = new TreeSet<>();
        certified.fieldNames().forEachRemaining(fields::add);
        counted.fieldNames().forEachRemaining(fields::add);
        for (String field : fields) {
            findings.require(
                    certified.path(field).equals(counted.path(field)),
                    "The result does not follow from the ballots: its field %s is %s, and the recount gives %s.",
                    field,
                    brief(certified.path(field)),
                    brief(counted.path(field)));
        }
    }

    private static String brief(JsonNode value) {
        String text = value.toString();
        return text.length() <= 200 ? text : text.substring(0, 200) + "…";
    }
}
