package com.rechain.dao.notification.mail.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.client.VoteResult;
import com.rechain.dao.notification.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.phrase.Language;
import com.rechain.dao.notification.phrase.Phrases;
import com.rechain.dao.platform.weight.WeightScale;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Eligible;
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
        assertThat(text.paragraphs())
                .containsExactly(
                        "„Roof“ wurde bei Harbour abgelehnt. Die nötige Mehrheit wurde nicht erreicht.",
                        "Abgestimmt haben: 3 von 1.200.",
                        "Stimmen:");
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
        assertThat(text.paragraphs())
                .containsExactly(
                        "The vote on “Roof” in Harbour is decided.",
                        winners,
                        "People who voted: 3 of 1,200.",
                        caption);
        assertThat(text.scores().getFirst())
                .extracting(ScoreLine::label, ScoreLine::won)
                .containsExactly("Ben", true);
    }

    @Test
    void weightsHaveTheDecimalsAndTheUnitOfTheVote() {
        assertThat(inShares("125050", "200000").paragraphs())
                .contains("Abgestimmt haben: 1 von 2, mit 1.250,5 von 2.000 Anteile.");
        assertThat(inShares("125050", "200000").scores())
                .containsExactly(new ScoreLine("Ja", "1.250,5 Anteile", false));
        assertThat(inShares("100", "200").paragraphs()).contains("Abgestimmt haben: 1 von 2.");
    }

    @Test
    void totalsThatWereNeverDecryptedAreNotShownAsZeros() {
        ResultText text = inShares("100", "200", "FEW_BALLOTS");

        assertThat(text.scores()).isEmpty();
        assertThat(text.paragraphs())
                .endsWith("Die geheimen Stimmzettel werden nie entschlüsselt.");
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
                        new VoteResult.Eligible("2", all, null),
                        new VoteResult.Cast("1", cast),
                        List.of(new VoteResult.Score(1, "Ja", cast)),
                        List.of(1),
                        List.of(),
                        sealed);
        return new ResultText(
                new ResultResponse("APPROVAL", result, shares, shares),
                new Phrases(),
                Language.DE,
                Map.of("proposal", "Dach", "space", "Hafen"));
    }

    @Test
    void aTieNamesTheOptionsThatAreLevel() throws IOException {
        ResultText text = text(Language.EN, SystemName.SINGLE_CHOICE, "{}", NAMES, "1", "3");

        assertThat(text.title()).isEqualTo("No option was chosen: Roof");
        assertThat(text.paragraphs()).contains("Tied: Ada and Cay");
    }

    @Test
    void eachNameKeepsItsOwnDirection() throws IOException {
        ResultText text =
                text(Language.EN, SystemName.SINGLE_CHOICE, "{}", List.of("ليلى", "Ben"), "1", "2");

        assertThat(text.paragraphs()).anyMatch(line -> line.contains("\u2068ليلى\u2069 and Ben"));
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
                        null);
        return new ResultText(
                result, new Phrases(), language, Map.of("proposal", "Roof", "space", "Harbour"));
    }
}
