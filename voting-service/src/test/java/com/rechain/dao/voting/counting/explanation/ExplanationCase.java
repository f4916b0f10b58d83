package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/**
 * A small vote, and the sentence that must explain its outcome. The options are Oak, Elm and Fir;
 * also Yew if the rules have a veto.
 *
 * @param rules the rules that differ from the defaults, in JSON with single quotes
 * @param ballots separated by spaces; each has a weight of one
 * @param reason the code of the step that explains it
 * @param sentence the text of that step
 */
record ExplanationCase(
        SystemName system,
        String rules,
        List<String> ballots,
        StepCode reason,
        String sentence,
        Verdict outcome) {
    private static final String VOTES =
            """
            BASIC         | HALF | 3 | NO_SUPPORT | No weight is in favour, so nothing passes. | DEFEATED
            BASIC         | 'ties':'DEFEAT' | 1 2 | LEVEL_DEFEATED | Oak, Elm are level, which is a defeat by the rules of this vote. | DEFEATED
            BASIC         | 'ties':'STATUS_QUO' | 1 2 | LEVEL | Oak, Elm are level. | TIED
            BASIC         | 'ties':'DEFEAT' | 1 2 2 | APPROVAL_MISSED | The share in favour is too small. | DEFEATED
            BASIC         | 'ties':'DEFEAT' | 1 | APPROVAL_REACHED | The share in favour is large enough. | SUCCEEDED
            BASIC         | 'minimumApproval':{'comparison':'GE','amount':'2'} | 1 | MINIMUM_APPROVAL_MISSED | Too little weight is in favour. | DEFEATED
            BASIC         | 'quorum':{'base':'CAST','comparison':'GE','amount':'2'} | 1 | QUORUM_MISSED | The quorum is not reached. | NO_QUORUM
            BASIC         | 'quorum':{'base':'AGAINST','comparison':'GE','amount':'1'} | 1 1 2 | OBJECTION_REACHED | Enough are against to stop it. | DEFEATED
            BASIC         | 'veto':{'base':'CAST','comparison':'GT','numerator':'1','denominator':'3'} | 1 4 | VETO_REACHED | The veto is reached. | VETOED
            OPTIMISTIC    | 'ties':'DEFEAT' | 1 | OBJECTION_MISSED | Too few are against to stop it. | SUCCEEDED
            SINGLE_CHOICE | 'defaultOption':{} | 3 | DEFAULT_OPTION_AHEAD | The option that stands for none of the others is ahead. | DEFEATED
            SINGLE_CHOICE | 'survey':true | 3 | SURVEY | A survey decides nothing. | SURVEY_DONE
            SINGLE_CHOICE | 'ties':'SEEDED_DRAW','tieSeed':'7' | 1 1 2 2 | DRAWN | The published seed draws Elm among those that are level. | SUCCEEDED
            RANKED_CHOICE | 'ties':'DEFEAT' | [1] [1] [2] | AHEAD | Oak is ahead of all others. | SUCCEEDED
            RANKED_CHOICE | 'ties':'DEFEAT' | [1] [1] [2] [3,1] | AHEAD | Oak is ahead of all others. | SUCCEEDED
            SCHULZE       | 'defaultOption':{'quorum':{'amount':'2'},'majorities':[{'option':2,'numerator':'3','denominator':'1'}]} | [1,3] [2,3] [2,3] [3,2] | DEFAULT_OPTION_AHEAD | The option that stands for none of the others is ahead. | DEFEATED
            STV           | 'method':{'seats':'2'} | [1] [1] [2] | SEATS_WON | The seats go to Oak, Elm. | SUCCEEDED
            STV           | 'method':{'seats':'2'} | [1] [1] [1] [2] [3] | SEATS_OPEN | Elm, Fir are level for the last of the seats, so none of them gets one. | SUCCEEDED
            STV           | 'method':{'seats':'2'} | [1,2] [1,2] [1,2] [1,2] [3] | SEATS_WON | The seats go to Oak, Elm. | SUCCEEDED
            BUDGET        | 'method':{'budget':'2','costs':['1','1','3']} | [1] | BUDGET_GRANTED | The budget goes to Oak. | SUCCEEDED
            BUDGET        | 'method':{'budget':'2','costs':['1','1','3']} | [3] | BUDGET_UNUSED | No option that enough approve of fits the budget. | DEFEATED
            BUDGET        | 'method':{'budget':'1','costs':['1','1','3']} | [1,2] | BUDGET_GRANTED | The budget goes to Oak. | SUCCEEDED
            """;
    private static final String EMPTY_SEATS =
            """
            APPROVAL | 'method':{'seats':'2'},HALF | [1,2] [1] [1] | MAJORITY_NOT_REACHED | The required majority is not reached by Elm. | SUCCEEDED
            APPROVAL | 'method':{'seats':'2'},'minimumApproval':{'comparison':'GE','amount':'3'} | [1,2] [1] | MINIMUM_NOT_REACHED | The minimum weight in favour is not reached by Oak, Elm. | DEFEATED
            APPROVAL | 'method':{'seats':'1'},'defaultOption':{} | [1] [3] | DEFAULT_OPTION_NOT_BEATEN | Not ahead of the default option, which stands for none of the others: Oak, Elm. | DEFEATED
            APPROVAL | 'method':{'seats':'2'} | [1] | NO_VOTE | No vote is for Elm, Fir. | SUCCEEDED
            APPROVAL | 'method':{'seats':'3'} | [1,2,3] | WITHDRAWN | Withdrawn, and so not elected: Oak. | SUCCEEDED
            APPROVAL | 'method':{'seats':'1','secondRound':true},HALF | [1] [2] [3] | SECOND_ROUND | The rules call for a second round among Oak, Elm, Fir. | DEFEATED
            APPROVAL | 'method':{'seats':'2'},'ties':'RUNOFF' | [1,2] [1,3] | TIE_RUNOFF | The tie rule calls for a second vote among Elm, Fir. | SUCCEEDED
            APPROVAL | 'method':{'seats':'1'},'ties':'STATUS_QUO' | [1] [2] | TIE_STANDS | The tie rule draws no lots among Oak, Elm. | TIED
            APPROVAL | 'method':{'seats':'5'} | [1,2,3] | SEATS_EMPTY | 2 seats stay empty because too few candidates have stood. | SUCCEEDED
            """;
    private static final String HALF =
            "'approval':{'base':'FOR_AGAINST','comparison':'GE','numerator':'1','denominator':'2'}";

    /** One case for each way in which a vote is decided. */
    static List<ExplanationCase> all() {
        return VOTES.lines().map(ExplanationCase::of).toList();
    }

    /** A vote without ballots. */
    static ExplanationCase empty(SystemName system) {
        String rules =
                system == SystemName.BUDGET
                        ? "'method':{'budget':'2','costs':['1','1','3']}"
                        : "'ties':'DEFEAT'";
        return system == SystemName.OPTIMISTIC
                ? new ExplanationCase(
                        system,
                        rules,
                        List.of(),
                        StepCode.OBJECTION_MISSED,
                        "Too few are against to stop it.",
                        Verdict.SUCCEEDED)
                : new ExplanationCase(
                        system,
                        rules,
                        List.of(),
                        StepCode.NO_SUPPORT,
                        "No weight is in favour, so nothing passes.",
                        Verdict.DEFEATED);
    }

    private static ExplanationCase of(String line) {
        String[] parts = line.split(" *\\| ", -1);
        return new ExplanationCase(
                SystemName.valueOf(parts[0]),
                parts[1].replace("HALF", HALF),
                Arrays.asList(parts[2].split(" ")),
                StepCode.valueOf(parts[3]),
                parts[4],
                Verdict.valueOf(parts[5]));
    }

    /** Elections whose seats stay empty, with the sentences that say why. */
    static List<ExplanationCase> ofEmptySeats() {
        return EMPTY_SEATS.lines().map(ExplanationCase::of).toList();
    }

    List<Step> steps() {
        JsonNode result = result();
        return Explanation.of(
                result, Ground.of(complete(), result), EmptySeats.of(complete(), result));
    }

    private Rules complete() {
        JsonNode given = StrictJson.parse("{%s}".formatted(rules).replace('\'', '"')).orElseThrow();
        return Rules.parseWithDefaults(system, given).orElseThrow();
    }

    /** The result document. */
    JsonNode result() {
        List<String> labels =
                rules.contains("veto")
                        ? List.of("Oak", "Elm", "Fir", "Yew")
                        : List.of("Oak", "Elm", "Fir");
        VotingSystem counting = VotingSystem.of(system);
        Rules complete = complete();
        Tally tally = counting.emptyTally(labels.size());
        for (String ballot : ballots) {
            JsonNode choice = StrictJson.parse(ballot).orElseThrow();
            var valid = (BallotCheck.Valid) counting.check(choice, labels.size(), complete);
            tally.add(valid.choice(), BigInteger.ONE);
        }
        Eligibility eligible =
                new Eligible(BigInteger.TEN, 10)
                        .withWithdrawn(reason == StepCode.WITHDRAWN ? List.of(1) : List.of());
        return ResultJson.of(
                complete,
                labels,
                eligible,
                Ruling.counted(counting.decide(tally, labels.size(), complete, eligible)));
    }
}
