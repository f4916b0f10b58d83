package com.rechain.dao.voting.counting.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.system.SealedDecision;
import com.rechain.dao.test.folder.DaoRoot;
import com.rechain.dao.voting.support.ApiSchemas;
import com.rechain.dao.voting.support.ReleasedVotes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Translators rely on codes and fields that do not change. */
class StepTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern NUMBER = Pattern.compile("\\d+([./]\\d+)?");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|");

    @Test
    void everyNumberAndNameOfASentenceIsAField() {
        List<List<Step>> released = released().toList();
        assertThat(released).hasSizeGreaterThan(100);

        Stream.concat(counted(), released.stream())
                .flatMap(List::stream)
                .forEach(StepTest::assertTranslatable);
    }

    private static void assertTranslatable(Step step) {
        JsonNode json = JSON.valueToTree(step);
        Set<String> fields = new TreeSet<>();
        json.properties().stream()
                .filter(field -> !field.getKey().equals("text"))
                .forEach(field -> gather(field.getValue(), fields));
        String rest = json.path("text").asText();
        List<String> labels =
                json.findValuesAsText("label").stream()
                        .sorted(Comparator.comparing(String::length).reversed())
                        .toList();
        for (String label : labels) {
            assertThat(step.text()).contains(label);
            rest = rest.replace(label, "");
        }

        assertThat(NUMBER.matcher(rest).results().map(MatchResult::group)).isSubsetOf(fields);
        assertThat(json.path("code").asText()).isEqualTo(step.code().name());
    }

    private static void gather(JsonNode value, Set<String> into) {
        if (value.isValueNode()) {
            into.add(value.asText());
        }
        value.forEach(inner -> gather(inner, into));
    }

    @Test
    void everyStepIsAsTheContractSays() {
        Stream.concat(counted(), released())
                .forEach(steps -> ApiSchemas.assertFits("Steps", JSON.valueToTree(steps)));
    }

    @Test
    void everyCodeOccursAndIsListedForTranslators() throws IOException {
        Set<StepCode> said = new TreeSet<>();
        counted().flatMap(List::stream).forEach(step -> said.add(step.code()));
        String page = Files.readString(DaoRoot.path().resolve("docs/formats/explanation.md"));
        String codes = page.substring(0, page.indexOf("## Rounds"));

        assertThat(said).containsExactly(StepCode.values());
        assertThat(ROW.matcher(codes).results().map(row -> StepCode.valueOf(row.group(1))))
                .containsExactly(StepCode.values());
    }

    @Test
    void aSealedVoteSaysSoAndHasNoScores() {
        assertThat(withoutRules(sealed()))
                .map(Step::code)
                .contains(StepCode.SEALED)
                .doesNotContain(StepCode.SCORE, StepCode.QUORUM_MISSED);
    }

    /** One secret ballot, where three are needed. */
    private static JsonNode sealed() {
        Rules rules =
                Rules.parseWithDefaults(
                                SystemName.BASIC,
                                JSON.createObjectNode()
                                        .put("secret", "belenios-3.3.0")
                                        .put("leastBallots", "3"))
                        .orElseThrow();
        Eligible eligible = new Eligible(BigInteger.TEN, 10);
        UUID id = new UUID(1, 1);
        CertifiedResult frame =
                new CertifiedResult(
                        id,
                        id,
                        List.of("For", "Against", "Abstain"),
                        rules,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        Instant.EPOCH);
        return Messages.parse(
                frame.document(
                        eligible,
                        "00",
                        SealedDecision.of(rules, 3, Count.ofOne(BigInteger.ONE), eligible)
                                .orElseThrow()));
    }

    private static Stream<List<Step>> counted() {
        Stream<List<Step>> open =
                Stream.of(
                                ExplanationCase.all(),
                                ExplanationCase.ofEmptySeats(),
                                Arrays.stream(SystemName.values())
                                        .map(ExplanationCase::empty)
                                        .toList())
                        .flatMap(List::stream)
                        .map(ExplanationCase::steps);
        return Stream.concat(open, Stream.of(withoutRules(sealed())));
    }

    private static Stream<List<Step>> released() {
        return ReleasedVotes.results().stream().map(StepTest::withoutRules);
    }

    private static List<Step> withoutRules(JsonNode result) {
        return Explanation.of(result, List.of(), List.of());
    }
}
