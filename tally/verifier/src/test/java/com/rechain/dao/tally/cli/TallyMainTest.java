package com.rechain.dao.tally.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion.VersionFlag;
import com.rechain.dao.tally.json.StrictJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TallyMainTest {

    private static final Path FORMATS = Path.of("../..", "docs", "formats");
    private static final String RUNOFF =
            """
            {"choices":["Slate","Copper","Reed"],
             "rules":{"system":"ranked-choice"},
             "eligible":{"weight":"1000","voters":"60"},
             "ballots":[{"choice":[1,3],"weight":"120","count":2},{"choice":[3],"weight":"90"},
                        {"choice":[2,3],"weight":"200"},{"choice":[2,2]}]}
            """;

    @TempDir Path folder;

    @Test
    void theResultIsOneCanonicalLine() throws IOException {
        Path file = Files.writeString(folder.resolve("vote.json"), RUNOFF);

        Ran ran = run(file.toString());

        assertThat(ran.status()).isZero();
        assertThat(ran.err())
                .isEqualTo(
                        "Rejected 1 of 5 ballots, with a weight of 1. The first is ballots[3]: Option 2 is named twice.\n");
        assertThat(ran.out()).endsWith("}\n").containsOnlyOnce("\n");
        JsonNode result = StrictJson.parse(ran.out()).orElseThrow();
        assertThat(result.path("outcome").asText()).isEqualTo("SUCCEEDED");
        assertThat(result.at("/winners/0").asInt()).isEqualTo(1);
        assertThat(result.at("/cast/ballots").asText()).isEqualTo("4");
        assertThat(result.at("/cast/weight").asText()).isEqualTo("530");
        assertThat(result.at("/rounds")).hasSize(2);
        assertThat(result.at("/rounds/0/eliminated/0").asInt()).isEqualTo(3);
        assertThat(result.at("/rounds/1/inactive/exhausted").asText()).isEqualTo("90");
        assertThat(result.path("rejected")).hasSize(1);
        assertThat(result.at("/rejected/0/ballot").asText()).isEqualTo("3");
        assertThat(result.at("/rejected/0/rule").asText()).isEqualTo("duplicate-option");
    }

    @Test
    void theExampleOfTheFormatIsRightAndKeepsItsSchema() throws Exception {
        String page = Files.readString(FORMATS.resolve("vote-file.md"));
        String example = page.substring(page.indexOf("```json\n") + 8, page.indexOf("\n```\n"));

        assertThat(schema().validate(example, InputFormat.JSON)).isEmpty();
        assertThat(schema().validate(RUNOFF, InputFormat.JSON)).isEmpty();
        assertThat(CommandLine.resultOf(example)).contains("\"outcome\":\"SUCCEEDED\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"superQuorum\"", "\"early\""})
    void theExamplesOfAnEarlyEndAreRules(String field) throws Exception {
        String rules =
                Files.readAllLines(FORMATS.resolve("vote-file.md")).stream()
                        .filter(line -> line.startsWith("{\"system\"") && line.contains(field))
                        .findFirst()
                        .orElseThrow();
        String vote =
                """
                {"choices":["For","Against","Abstain"],"rules":%s,
                 "eligible":{"weight":"100","voters":"9"},"ballots":[{"choice":1,"weight":"70"}]}
                """
                        .formatted(rules);

        assertThat(schema().validate(vote, InputFormat.JSON)).isEmpty();
        assertThat(CommandLine.resultOf(vote)).contains("\"outcome\":\"SUCCEEDED\"");
    }

    @Test
    void aPresetCanBeUsed() throws Exception {
        String vote =
                """
                {"choices":["For","Against","Abstain"],"rules":{"system":"basic","preset":"realms"},
                 "eligible":{"weight":"100","voters":"9"},"ballots":[{"choice":1,"weight":"59"}]}
                """;

        assertThat(schema().validate(vote, InputFormat.JSON)).isEmpty();
        assertThat(CommandLine.resultOf(vote))
                .contains("\"minimumApproval\":{\"base\":\"FOR\"")
                .contains("\"outcome\":\"DEFEATED\"");
    }

    @Test
    void theOrderOfBallotsMakesNoDifference() throws Exception {
        String there = "{\"choice\":[1,3],\"weight\":\"120\",\"count\":2},";
        String back =
                RUNOFF.replace(there, "")
                        .replace("{\"choice\":[2,2]}", there + "{\"choice\":[2,2]}");

        assertThat(CommandLine.resultOf(back).replace("\"ballot\":\"3\"", ""))
                .isEqualTo(CommandLine.resultOf(RUNOFF).replace("\"ballot\":\"3\"", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "system":"ranked-choice"    | "system":"best"                | rules.system: One of [
                    "system":"ranked-choice"    | "system":"basic","more":1      | rules.more: This field is not known.
                    "system":"ranked-choice"    | "system":"ranked-choice","method":{"stop":"NOW"} | rules.method.stop: One of [
                    "choices":["Slate","Copper","Reed"] | "choices":["Slate"]    | choices: 2 to 500 options are expected.
                    "choices":["Slate","Copper","Reed"] | "choices":["Slate",7]  | choices[1]: A label
                    "choices":["Slate","Copper","Reed"], | ''                    | choices: This field is required.
                    "choices":["Slate","Copper","Reed"] | "choices":["Slate","\\ud83c"] | choices[1]: The label contains an incomplete character
                    "choices":["Slate","Copper","Reed"] | "choices":"Slate"      | choices: A list of labels is expected.
                    "voters":"60"               | "voters":60.5                  | eligible.voters: A whole number
                    "weight":"1000",            | "extra":0,                     | eligible.extra: This field is not known.
                    "weight":"1000"             | "weight":"529"                 | eligible.weight: 529 is less than the weight of the ballots, which is 530.
                    "voters":"60"               | "voters":"3"                   | eligible.voters: 3 is less than the number of ballots, which is 4.
                    "weight":"90"               | "weight":"0"                   | ballots[1].weight: A whole number above zero
                    "weight":"90"               | "weight":120.5                 | ballots[1].weight: A whole number above zero
                    "weight":"90"               | "weight":"1.000"               | ballots[1].weight: A whole number above zero
                    "weight":"90"               | "weight":1e999999999           | ballots[1].weight: A whole number above zero
                    "count":2                   | "count":"2.5"                  | ballots[0].count: A whole number above zero
                    "weight":"90"               | "weight":-90                   | ballots[1].weight: A whole number above zero
                    "count":2                   | "count":0                      | ballots[0].count: A whole number above zero
                    "count":2                   | "times":2                      | ballots[0].times: This field is not known.
                    {"choice":[2,2]}            | {"weight":"1"}                 | ballots[3].choice: This field is required.
                    {"choice":[2,2]}            | 7                              | ballots[3]: An object is expected.
                    {"choice":[2,2]}]}          | {"choice":[2,2]}]              | The text is not valid JSON
                    {"choice":[2,2]}]}          | {"choice":[2,2]}]} 1           | The file must end after the JSON object
                    "eligible":                 | "rules":{},"eligible":         | A name is used twice in one object
                    """)
    void aBadFileIsNamedInOneSentence(String original, String broken, String sentence)
            throws IOException {
        assertThat(RUNOFF).contains(original);
        Path file =
                Files.writeString(folder.resolve("vote.json"), RUNOFF.replace(original, broken));

        Ran ran = run(file.toString());

        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err()).startsWith(sentence).endsWith("\n").containsOnlyOnce("\n");
    }

    @Test
    void ballotsMayComeBeforeTheRules() throws IOException {
        String sorted =
                """
                {"ballots":[{"choice":1},{"choice":1.5}],"choices":["For","Against"],
                 "eligible":{"voters":"2","weight":"2"},"rules":{"system":"basic"}}
                """;

        Ran ran = run(Files.writeString(folder.resolve("vote.json"), sorted).toString());

        assertThat(ran.status()).isZero();
        assertThat(ran.out()).contains("\"outcome\":\"SUCCEEDED\"");
        assertThat(ran.err()).startsWith("Rejected 1 of 2 ballots").contains("ballots[1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$1", "\"$1\"", "$1.0", "\"$1.00\"", "$1e0"})
    void wholeNumbersMayBeWrittenInAnyWayEverywhere(String form) throws Exception {
        String ranked =
                """
                {"choices":["A","B","C"],"eligible":{"weight":<1000>,"voters":<60>,"represented":<2>},
                 "rules":{"system":"ranked-choice","edition":<2>,"defaultOption":{"option":<2>},
                   "method":{"skippedRanks":<1>,"leaveFirst":[<3>],"overvote":"SKIP","tieBreak":"SEEDED","seed":"7.0"},
                   "quorum":{"base":"CAST","comparison":"GE","numerator":<1>,"denominator":<5>}},
                 "ballots":[{"choice":[<1>,[<2>,<3>]],"weight":<120>,"count":<2>},{"choice":[<2>]}]}
                """;
        String scored =
                """
                {"choices":["A","B"],"rules":{"system":"score","method":{"most":<5>}},
                 "eligible":{"weight":<99999999999999999999999>,"voters":<1>},
                 "ballots":[{"choice":{"1":<5>},"weight":<12345678901234567890123>}]}
                """;

        for (String vote : new String[] {ranked, scored}) {
            String written = vote.replaceAll("<([0-9]+)>", form);

            assertThat(schema().validate(written, InputFormat.JSON)).isEmpty();
            assertThat(CommandLine.resultOf(written))
                    .isEqualTo(CommandLine.resultOf(vote.replaceAll("[<>]", "")))
                    .contains("\"rejected\":[]", "\"winners\":[1]");
        }
    }

    @Test
    void aFileFromAPipeIsCounted() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Thread writer =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                Files.writeString(pipe, RUNOFF);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });

        Ran ran = run(pipe.toString());

        writer.join();
        assertThat(ran.out()).contains("\"outcome\":\"SUCCEEDED\"");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, \ufeff", "UTF-16, ''", "UTF-16LE, \ufeff", "UTF-16BE, ''"})
    void aFileIsReadAsProgramsSaveIt(String encoding, String mark) throws IOException {
        String text = mark + RUNOFF.replace("Slate", "Schiefer für 屋根").replace("\n", "\r\n");
        Path file = folder.resolve("vote.json");
        Files.write(file, text.getBytes(Charset.forName(encoding)));

        assertThat(run(file.toString()).out()).contains("\"label\":\"Schiefer für 屋根\"");
    }

    @Test
    void anotherEncodingAndTooManyLevelsAreNamedWithTheirPlace() throws IOException {
        Path file = folder.resolve("vote.json");
        String umlaut = RUNOFF.replace("Slate", "Für");

        Files.write(file, umlaut.getBytes(Charset.forName("windows-1252")));
        assertThat(run(file.toString()).err())
                .isEqualTo(
                        "The text is not UTF-8 (line 1, column 16). Save it in that encoding.\n");
        Files.writeString(file, RUNOFF.replace("[2,2]", "[".repeat(70) + "]".repeat(70)));
        assertThat(run(file.toString()).err())
                .isEqualTo("More than 64 levels are nested (line 5, column 117).\n");
    }

    @Test
    void rejectedBallotsAreSummedUpByTheRuleThatTheyBreak() throws Exception {
        String many = "{\"choice\":[\"one\"],\"weight\":\"2\"},".repeat(20_000);
        String vote = RUNOFF.replace("\"ballots\":[", "\"ballots\":[" + many);

        JsonNode rejected =
                StrictJson.parse(CommandLine.resultOf(vote)).orElseThrow().path("rejected");

        assertThat(rejected).hasSize(2);
        JsonNode first = rejected.get(0);
        assertThat(first.path("rule").asText()).isEqualTo("integer");
        assertThat(first.path("ballots").asText()).isEqualTo("20000");
        assertThat(first.path("weight").asText()).isEqualTo("40000");
        assertThat(first.path("ballot").asText()).isEqualTo("0");
        assertThat(first.path("places")).hasSize(10);
        assertThat(rejected.at("/1/ballot").asText()).isEqualTo("20003");
    }

    @Test
    void aMissingFileAndAMissingArgumentAreReported() {
        assertThat(run(folder.resolve("none.json").toString()).err())
                .startsWith("There is no file");
        assertThat(run(folder.toString()).status()).isEqualTo(2);
        assertThat(run().err()).startsWith("usage: ");
    }

    @Test
    void ballotsAreRequired() {
        assertThatThrownBy(() -> CommandLine.resultOf("{\"choices\":[\"A\",\"B\"]}"))
                .isInstanceOf(BadFileException.class)
                .hasMessage("ballots: This field is required.");
    }

    private record Ran(int status, String out, String err) {}

    private static Ran run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status =
                TallyMain.run(
                        arguments,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Ran(
                status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static JsonSchema schema() throws IOException {
        String text = Files.readString(FORMATS.resolve("vote-file.schema.json"));
        return JsonSchemaFactory.getInstance(VersionFlag.V202012).getSchema(text, InputFormat.JSON);
    }
}
