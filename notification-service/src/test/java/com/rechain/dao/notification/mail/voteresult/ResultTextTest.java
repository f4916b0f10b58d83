package com.rechain.dao.notification.mail.voteresult;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.facts.client.VoteResult;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts real ballots, so that the texts fit the documents that voting-service certifies. */
class ResultTextTest {
    private static final List<String> SIDES = List.of("For", "Against", "Abstain");
    private static final List<String> NAMES = List.of("Ada", "Ben", "Cay");

    @Test
    void aMotionHasItsSidesInTheReadersLanguage() throws IOException {
        ResultText text = text(Language.DE, SystemName.BASIC, "{}", SIDES, "2", "2", "1");

        assertThat(text.title()).isEqualTo("Abgelehnt: Roof");
        assertThat(text.lead())
                .containsExactly(
                        "Der Antrag ist abgelehnt.", "Die nötige Mehrheit wurde nicht erreicht.");
        assertThat(text.details())
                .containsExactly(
                        "33,3\u00a0% der Ja- und Nein-Stimmen waren dafür.",
                        "Beteiligung: 3 von 1.200", "Stimmen:");
        assertThat(text.scores())
                .containsExactly(
                        new ScoreLine("Dafür", "1", false),
                        new ScoreLine("Dagegen", "2", false),
                        new ScoreLine("Enthaltung", "0", false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SINGLE_CHOICE | {} | 2 | Winner: Ben | Votes:
                    APPROVAL | {} | [2] | Winner: Ben | Votes:
                    WEIGHTED | {} | {"2":1} | Winner: Ben | Votes:
                    QUADRATIC | {} | {"2":1} | Winner: Ben | Points:
                    SCORE | {} | {"2":5} | Winner: Ben | Points:
                    BORDA | {} | [2,1,3] | Winner: Ben | Points for the places:
                    RANKED_CHOICE | {} | [2,1,3] | Winner: Ben | Votes in the last round:
                    COPELAND | {} | [2,1,3] | Winner: Ben | Points from comparing the options in pairs:
                    SCHULZE | {} | [2,1,3] | Winner: Ben | How many other options each one beats:
                    STV | {"method":{"seats":"2"}} | [2,1,3] | Elected: Ben and Ada | Votes in the deciding round:
                    BUDGET | {"method":{"budget":"9","costs":["5","5","5"]}} | [2] | The money goes to: Ben | Votes:
                    """)
    void everyKindOfVoteNamesItsWinnersAndWhatTheNumbersAre(
            SystemName system, String rules, String ballot, String winners, String caption)
            throws IOException {
        ResultText text = text(Language.EN, system, rules, NAMES, ballot, ballot, ballot);

        assertThat(text.title()).startsWith("Result of “Roof”: Ben");
        assertThat(text.lead()).containsExactly(winners);
        assertThat(text.details()).containsExactly("Turnout: 3 of 1,200", caption);
        assertThat(text.scores().getFirst())
                .extracting(ScoreLine::label, ScoreLine::won)
                .containsExactly("Ben", true);
    }

    @Test
    void weightsHaveTheDecimalsAndTheUnitOfTheVote() {
        assertThat(inShares("125050", "200000").details())
                .contains("Stimmgewicht (Anteile): 1.250,5 von 2.000");
        assertThat(inShares("125050", "200000").scores())
                .containsExactly(new ScoreLine("Ja", "1.250,5", false));
        assertThat(inShares("100", "200").details())
                .containsExactly("Beteiligung: 1 von 2", "Stimmen:");
    }

    @Test
    void totalsThatWereNeverDecryptedAreNotShownAsZeros() {
        ResultText text = inShares("100", "200", "FEW_BALLOTS");

        assertThat(text.scores()).isEmpty();
        assertThat(text.details()).endsWith("Die geheimen Stimmzettel werden nie entschlüsselt.");
    }

    private static ResultText inShares(String cast, String all) {
        return inShares(cast, all, null);
    }

    private static ResultText inShares(String cast, String all, String sealed) {
        WeightScale shares = new WeightScale(2, "Anteile");
        VoteResult result =
                new VoteResult(
                        "basic",
                        "SUCCEEDED",
                        new VoteResult.Eligible("2", all, null, null, null, null),
                        new VoteResult.Cast("1", cast),
                        List.of(new VoteResult.Score(1, "Ja", cast)),
                        List.of(1),
                        List.of(),
                        sealed,
                        null,
                        null);
        return new ResultText(
                new ResultResponse("APPROVAL", result, shares, shares, null, null),
                new Phrases(),
                Language.DE,
                Map.of("proposal", "Dach", "space", "Hafen"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "FOR_AGAINST | 2000 | 2000 | 100% in favour, excluding abstentions.",
                "CAST | 2000 | 2375 | 84.2% of votes cast in favour.",
                "ELIGIBLE | 7496 | 10000 | 74.96% of all possible votes in favour."
            })
    void thePercentageIsTheOneThatDecides(
            String base, String measured, String whole, String expected) throws IOException {
        ResultText text =
                parsed(
                        """
                        {"decidedBy":"APPROVAL","result":{"system":"basic","outcome":"DEFEATED","winners":[],"tied":[],"scores":[],
                        "eligible":{"voters":"4","weight":"10000"},"cast":{"ballots":"3","weight":"9000"},
                        "approval":{"base":"%s","measured":"%s","whole":"%s","numerator":"3","denominator":"4"}}}
                        """
                                .formatted(base, measured, whole));

        assertThat(text.details()).startsWith(expected);
    }

    @Test
    void anElectionTellsOfItsSecondRoundEmptySeatsAndWithdrawals() throws IOException {
        ResultText text =
                parsed(
                        """
                        {"decidedBy":"APPROVAL","emptySeats":[{"reason":"SECOND_ROUND","seats":1}],
                        "result":{"system":"approval","outcome":"DEFEATED","winners":[],"tied":[],"election":{"seats":1,"secondRound":[1,2]},
                        "eligible":{"voters":"4","weight":"4","represented":"1","proxyBallots":"1","withdrawn":[3]},"cast":{"ballots":"3","weight":"3"},
                        "scores":[{"choice":1,"label":"Ada","score":"1"},{"choice":2,"label":"Ben","score":"1"},{"choice":3,"label":"Cay","score":"1"}]}}
                        """);

        assertThat(text.title()).isEqualTo("No one was elected: Board");
        assertThat(text.lead()).endsWith("A second round follows: Ada and Ben");
        assertThat(text.details())
                .containsExactly(
                        "Seats left for the second round: 1",
                        "Withdrawn: Cay",
                        "Turnout: 2 of 4",
                        "Also represented by proxy: 1",
                        "Votes:");
    }

    private static ResultText parsed(String json) throws IOException {
        return new ResultText(
                new ObjectMapper().readValue(json, ResultResponse.class),
                new Phrases(),
                Language.EN,
                Map.of("proposal", "Board"));
    }

    @Test
    void aTieNamesTheOptionsThatAreLevel() throws IOException {
        ResultText text = text(Language.EN, SystemName.SINGLE_CHOICE, "{}", NAMES, "1", "3");

        assertThat(text.title()).isEqualTo("No option was chosen: Roof");
        assertThat(text.details()).contains("Tied: Ada and Cay");
    }

    @Test
    void eachNameKeepsItsOwnDirection() throws IOException {
        ResultText text =
                text(Language.EN, SystemName.SINGLE_CHOICE, "{}", List.of("ليلى", "Ben"), "1", "2");

        assertThat(text.details()).anyMatch(line -> line.contains("\u2068ليلى\u2069 and Ben"));
    }

    @Test
    void ofManyOptionsOnlyTheBestAreListed() throws IOException {
        List<String> options =
                IntStream.rangeClosed(1, 30).mapToObj(number -> "Option " + number).toList();

        List<ScoreLine> lines =
                text(Language.EN, SystemName.SINGLE_CHOICE, "{}", options, "30").scores();

        assertThat(lines)
                .hasSize(11)
                .startsWith(new ScoreLine("Option 30", "1", true))
                .endsWith(new ScoreLine("and 20 more", "", false));
    }

    @Test
    void anElectionThatIsLostToAMinimumNamesIt() throws IOException {
        String rules =
                """
                {"method":{"seats":"1"},"minimumApproval":{"comparison":"GE","amount":"9"}}
                """;

        assertThat(text(Language.EN, SystemName.APPROVAL, rules, NAMES, "[1]", "[1]").lead())
                .containsExactly("No one was elected.", "Below the required minimum of votes: Ada");
    }

    private static ResultText text(
            Language language,
            SystemName name,
            String partialRules,
            List<String> options,
            String... ballots)
            throws IOException {
        Rules rules =
                ((Parsed.Accepted<Rules>)
                                Rules.parseWithDefaults(
                                        name, StrictJson.parse(partialRules).orElseThrow()))
                        .value();
        VotingSystem system = VotingSystem.of(name);
        Tally tally = system.emptyTally(options.size());
        for (String ballot : ballots) {
            BallotCheck check =
                    system.check(StrictJson.parse(ballot).orElseThrow(), options.size(), rules);
            tally.add(((BallotCheck.Valid) check).choice(), BigInteger.ONE);
        }
        Eligible all = new Eligible(BigInteger.valueOf(1_200), 1_200);
        JsonNode document =
                ResultJson.of(
                        rules, options, all, system.decide(tally, options.size(), rules, all));
        ResultResponse result =
                new ResultResponse(
                        DecidedBy.of(document).name(),
                        new ObjectMapper().treeToValue(document, VoteResult.class),
                        null,
                        null,
                        null,
                        List.of(
                                new ObjectMapper()
                                        .convertValue(
                                                Ground.of(rules, document),
                                                VoteResult.Ground[].class)));
        return new ResultText(
                result, new Phrases(), language, Map.of("proposal", "Roof", "space", "Harbour"));
    }
}
