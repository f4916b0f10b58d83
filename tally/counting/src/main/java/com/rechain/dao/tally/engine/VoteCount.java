package com.rechain.dao.tally.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the ballots of one vote, checks them against the electorate, and writes the result. */
public final class VoteCount {
    private final ExtendedRules extended;
    private final Rules rules;
    private final int options;
    private final VotingSystem system;
    private final Tally tally;

    public VoteCount(ExtendedRules extended, int options) {
        this.extended = extended;
        this.options = options;
        rules = extended.base();
        system = VotingSystem.of(rules.system());
        tally = system.emptyTally(options);
    }

    public Tally tally() {
        return tally;
    }

    /** Counts a choice, or returns the rule that it breaks. */
    public Optional<Fault> add(JsonNode choice, Count count) {
        return switch (system.check(choice, options, rules)) {
            case BallotCheck.Valid(var valid) -> {
                tally.add(valid, count);
                yield Optional.empty();
            }
            case BallotCheck.Invalid(Fault broken) -> Optional.of(broken);
        };
    }

    /** Whether the vote may end now. False with any {@link AddedRule}, which could change it. */
    public boolean canEndEarly(Eligibility eligible) {
        return extended.added().isEmpty()
                && system.endsEarly(tally, options, rules, eligible).isPresent();
    }

    /**
     * Computes the result as JSON. Faults use the field paths of a vote file.
     *
     * @param paper the totals that tellers have counted; null if there are none
     */
    public Parsed<ObjectNode> result(
            List<String> labels, Eligibility eligible, @Nullable Sums paper) {
        Count cast = paper == null ? tally.total() : tally.total().plus(paper.cast());
        Optional<Fault> fault =
                Optional.ofNullable(paper)
                        .flatMap(this::checkPaper)
                        .or(() -> ElectorateLimits.check(rules, options, eligible, cast));
        if (fault.isPresent()) {
            return new Parsed.Refused<>(List.of(fault.get()));
        }
        Decision decision =
                paper == null
                        ? system.decide(tally, options, rules, eligible)
                        : urn(paper).decide(rules, tally, paper.cast(), eligible);
        ObjectNode result = ResultJson.of(rules, labels, eligible, Ruling.counted(decision));
        result.put("rulesHash", extended.hash()).put("decidedBy", DecidedBy.of(result).name());
        extended.added().forEach((rule, value) -> rule.apply(value, tally, result));
        return new Parsed.Accepted<>(result);
    }

    private Optional<Fault> checkPaper(Sums paper) {
        if (paper.cast().ballots() < 0) {
            return Optional.of(
                    new Fault("urn.ballots", "range", "The number must not be negative."));
        }
        return urn(paper).faults(rules, options, paper.cast().weight()).stream()
                .map(fault -> new Fault("urn." + fault.place(), fault.rule(), fault.message()))
                .findFirst();
    }

    private static Urn urn(Sums paper) {
        return new Urn(paper.options(), paper.blank());
    }
}
