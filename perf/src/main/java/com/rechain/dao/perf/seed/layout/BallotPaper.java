package com.rechain.dao.perf.seed.layout;

import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.util.List;
import java.util.stream.Stream;

/** The options and rules of a vote, and possible choices. */
public record BallotPaper(
        Rules rules,
        String rulesText,
        String rulesHash,
        List<String> options,
        List<ValidChoice> choices) {
    private static final List<String> SIDES = List.of("For", "Against", "Abstain");
    private static final List<String> PLANS = List.of("Plan A", "Plan B", "Plan C", "Plan D");

    private static final BallotPaper BASIC = of(SystemName.BASIC, SIDES, "1", "1", "2", "3");
    private static final BallotPaper SINGLE =
            of(SystemName.SINGLE_CHOICE, PLANS, "1", "2", "3", "4", "2");
    private static final BallotPaper APPROVAL =
            of(SystemName.APPROVAL, PLANS, "[1]", "[1,2]", "[3]", "[2,4]", "[1,3,4]");
    private static final BallotPaper RANKED =
            of(
                    SystemName.RANKED_CHOICE,
                    PLANS,
                    "[1,2,3,4]",
                    "[2,1]",
                    "[3,4,1]",
                    "[4,2,3,1]",
                    "[1,3]");

    /** A valid choice and its canonical text. */
    public record ValidChoice(Choice choice, String canonical) {}

    /** Most proposals are yes-or-no votes. */
    static BallotPaper of(int proposal) {
        return switch (proposal % 10) {
            case 7 -> SINGLE;
            case 8 -> APPROVAL;
            case 9 -> RANKED;
            default -> BASIC;
        };
    }

    private static BallotPaper of(SystemName system, List<String> options, String... choiceTexts) {
        Rules rules = Rules.defaultsFor(system);
        List<ValidChoice> choices =
                Stream.of(choiceTexts).map(text -> valid(rules, options, text)).toList();
        return new BallotPaper(rules, rules.canonical(), rules.hash(), options, choices);
    }

    private static ValidChoice valid(Rules rules, List<String> options, String text) {
        BallotCheck check =
                VotingSystem.of(rules.system())
                        .check(StrictJson.parse(text).orElseThrow(), options.size(), rules);
        return switch (check) {
            case BallotCheck.Valid(Choice choice) -> new ValidChoice(choice, choice.canonical());
            case BallotCheck.Invalid(var fault) ->
                    throw new IllegalStateException("a seeded choice is not valid: " + fault);
        };
    }
}
