package com.rechain.dao.tally.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts BLT, ABIF and PrefLib files. In the tables, ~ is a line break. */
class ElectionFileTest {
    private static final String NAMES = "0~\"Zoë\"~\"Bo\"~\"Cy\"~\"Chair\"";
    private static final String ALTERNATIVES =
            "# ALTERNATIVE NAME 1: Zoë~# ALTERNATIVE NAME 2: Bo~# ALTERNATIVE NAME 3: Cy";
    private static final String BLT = "3 1~4 1 2 0~3 2 0~2 3 2 0~" + NAMES;
    private static final String ABIF = "4:Zoë>Bo~3:Bo~2:Cy>Bo";
    private static final String SOI = "# NUMBER VOTERS: 9~" + ALTERNATIVES + "~4: 1,2~3: 2~2: 3,2";
    private static final String VOTE =
            """
            {"choices":["Zoë","Bo","Cy"],"rules":{"system":"ranked-choice","method":{"skippedRanks":500}},
             "eligible":{"weight":9,"voters":9},
             "ballots":[{"choice":[1,2],"count":4},{"choice":[2],"count":3},{"choice":[3,2],"count":2}]}
            """;

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                BLT,
                BLT + "~~First preferences~Zoë: 4~Bo: 3~Cy: 2~Spoilt: 0",
                "# Chair~~3\t1 # seats~4 1 2 0 # first~/* two~lines */ 3 2 0~2 3 2 0~" + NAMES,
                "3 1 4 1 2 0 3 2 0 2 3~2 0 0 Zoë Bo Cy \"Chair #1\"",
                "3 1~4.0 1 - 2 0~3.000000 - 2 - 0~2 3 2 0 0 0~" + NAMES,
                "3 1~(a 1) 1 1 2 0~3 1 2 0~3 2 0~2 3 2 0~" + NAMES,
                "3 1~4 1 2 0~3 2 0~2 3 2 0~0~Zoë~Bo~Cy~Chair of the club",
                "3 1~4 1 2 0~3 2 0~2 3 2 0~0~\"Zoë\" \"\"~\"Bo\" \"\"~\"Cy\" \"\"~\"Chair\"",
                "3 1~4 1 2 0~3 2 0~2 3 2 0~0~“Zoë” “Bo” “Cy”~“Chair”",
                ABIF,
                "{\"version\":\"0.1\"}~=Z:[Zoë]~=B : [Bo] # b~[Cy]: C~4 : Z > B # x~3*[Bo]~2:C>B~0:Z",
                "# Chair~4:[Zoe\u0308]>\"Bo\"~3.0:Bo~2:Cy>Bo",
                SOI,
                "# DATA TYPE: toi~# NUMBER ALTERNATIVES: 3~"
                        + ALTERNATIVES
                        + "~4: {1}, 2~3:2~2: 3, 2",
                "# ALTERNATIVE NAME 0: Zoë~# ALTERNATIVE NAME 1: Bo~# ALTERNATIVE NAME 2: Cy~4: 0,1~3: 1~2: 2,1",
                "3~1,Zoë ~2,Bo ~3,Cy ~9,9,3~4,1,2~3,2~2,3,2"
            })
    void everyFormCountsAsTheVoteFileInEveryEncoding(String file) throws Exception {
        String expected = CommandLine.resultOf(VOTE) + "\n";
        assertThat(expected).contains("\"winners\":[2]");

        assertThat(run(file, "").out()).isEqualTo(expected);
        for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            String windows = "\ufeff" + file.replace("~", "\r\n");
            assertThat(run(windows.getBytes(Charset.forName(encoding)), "").out())
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    3 2~7 1 3 0~2 2 0~1 3 0~NAMES  |                        | stv [1,3] 10
                    3 2~7 1 3 0~2 2 0~1 3 0~NAMES  | --seats 1              | ranked-choice [1] 10
                    3 1~-1~7 1 3 0~2 2 0~NAMES     |                        | ranked-choice [3] 9
                    3 1~4 1=2 3 0~3 2 0~NAMES      | --overvote skip        | ranked-choice [3] 7
                    3 1~4 1 = 2 3 0~3 2 0~NAMES    | --system=schulze       | schulze [2] 7
                    3 1~4 1 1 0~3 2 0~NAMES        | --duplicate SKIP       | ranked-choice [1] 7
                    3 1~4 1 1 0~3 2 0~NAMES        | --reject-invalid       | ranked-choice [2] 3
                    3 1~2.25 1 0~2.2 2 0~NAMES     | --decimals 2           | ranked-choice [1] 445
                    3 1~(a) 2 1 0~(b) 2 0~NAMES    | --after-id rank        | ranked-choice [2] 2
                    3 1~(a) 2 1 0~(b) 1 3 0~NAMES  | --after-id weight      | ranked-choice [1] 3
                    4:A>B~3:B~2:C>B                | --system single-choice | single-choice [1] 9
                    4:A>B~3:B~2:C>B                | --system borda         | borda [2] 9
                    {"seats":2}~7:A>C~2:B~1:C      |                        | stv [1,2] 10
                    3:A=B>C~1:B                    |                        | schulze [2] 4
                    3:A/5>B/4~2:B/5,A/0            |                        | score [2] 5
                    3:A/5>B/4~2:A/0,B/5            | --system ranked-choice | ranked-choice [1] 5
                    3:A/1,B/1~2:A/0,B/1            | --system approval      | approval [2] 5
                    3:A=B~2:B>A=C                  | --system approval      | approval [2] 5
                    ALTS~3: {1,2},3~1: 2,{1,3}     |                        | schulze [2] 4
                    CAT~3: {1,3},2~2: 3,{1,2}~4: {},{1,2,3} |               | approval [3] 9
                    CAT~3: 2,{},{1,3}~2: 3,2,1     |                        | schulze [2] 5
                    4:A~3:B | --eligible-voters 14 --rules HALF             | ranked-choice [1] 7
                    4:A~3:B | --eligible-voters 15 --rules HALF             | NO_QUORUM
                    """)
    void optionsAndDefaultsSetTheRules(String file, String options, String expected)
            throws IOException {
        Ran ran = run(file, options == null ? "" : options);

        assertThat(ran.status()).as(ran.err()).isZero();
        JsonNode result = StrictJson.parse(ran.out()).orElseThrow();
        assertThat(
                        "%s %s %s %s"
                                .formatted(
                                        result.path("system").asText(),
                                        result.path("winners"),
                                        result.at("/cast/weight").asText(),
                                        result.path("outcome").asText()))
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    3 1~4 1 0~3 1=2 0~NAMES       | | line 3: A rank has several options.
                    3 1~4 1 1 0~NAMES             | | line 2: Option 1 is named twice.
                    3 1~4 1 4 0~NAMES             | | line 2: A candidate from 1 to 3 is expected, not '4'.
                    3 1~2.5 1 0~NAMES             | | line 2: A whole number of ballots
                    3 1~1.000 1 0~NAMES           | | line 2: A whole number of ballots
                    3 1~2.25 1 0~NAMES            | --decimals 1 | line 2: A weight with at most 1 decimals
                    3 1~4 1 2~3 2 0~NAMES         | | line 2: The ballot does not end with 0.
                    3 1~1 0 2 3 0~NAMES           | | line 2: The ballot goes on after its 0.
                    3 1~0 1 0~NAMES               | | line 2: A ballot cannot have the weight 0
                    3 1~1 1 0~0~2 2 0~NAMES       | | line 4: This ballot follows the 0
                    3 1~4 1 0                     | | line 2: The file ends before the 0
                    3 1~4 1 0~0~"A"               | | line 4: 3 names and a title are expected
                    3 1~(a) 2 1 0~NAMES           | | line 2: The number after the id can be
                    3 1~[tie 3 2 1]~1 1 0~NAMES   | | line 2: A ballot, or the 0
                    3 3~4 1 0~NAMES               | | line 1: The number of seats from 1 to 2
                    3 2~4 1 0~NAMES               | --system schulze | --system: Only stv fills 2 seats.
                    3 1~-2~4 1 0~NAMES            | --system borda | The withdrawn candidate 2 would change
                    4:A>B~3:B,A                   | | line 2: A comma does not say
                    4:A/1>B/5                     | | line 1: The ratings contradict
                    4:A/1,B/2,A/5                 | | line 1: 'A' is rated twice.
                    4:A/2.5>B/1~1:A/5             | | line 1: Points are numbers from 0 to 5
                    4:Ana Ruiz>B                  | | line 1: A candidate such as
                    4:A>B>                        | | line 1: A candidate such as
                    =A:[Ana]~=B:[Bo]~4:A>b        | | line 3: 'b' is not declared.
                    4:A>B~B>A                     | | line 2: A ballot such as 3:A>B
                    4:A>B                         | --system score | line 1: This voting system needs ratings
                    4:A>B>C                       | --system approval | line 1: The ballot has ranks
                    ALTS~4: 1,4                   | | line 4: An alternative of the header is expected, not '4'.
                    ALTS~4: 1,{2,3                | | line 4: A rank such as
                    ALTS~# NUMBER VOTERS: 9~4: 1  | | line 5: The header states 9 voters, but the lines have 4.
                    ALTS~# DATA TYPE: wmd~1,2,3   | | line 4: The data type soc, soi, toc, toi or cat
                    ALTS~# CATEGORY NAME 1: No    | | line 4: The best category is expected
                    2~1,A~2,B~9,9,2~4,1,2         | | line 5: The header states 9 voters
                    4:A>B                         | --seats two | --seats: A whole number
                    4:A>B                         | --sets 2 | --sets: This option is not known.
                    4:A>B                         | --rules {"tie":1} | rules.tie: This field is not known.
                    4:A>B                         | --eligible-voters 3 | eligible.weight: 3 is less
                    {"choices":[]}                | --seats 2 | A vote file has its own rules.
                    """)
    void whatCannotBeCountedIsRefusedWithItsLine(String file, String options, String cause)
            throws IOException {
        Ran ran = run(file, options == null ? "" : options);

        assertThat(ran.err()).startsWith(cause);
        assertThat(ran.status()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void blankBallotsAndWithdrawalsAreTold() throws IOException {
        Ran ran = run("3 1~-3~4 1 0~2 0~1 3 0~NAMES", "");

        assertThat(ran.out()).contains("\"places\":[\"4\",\"5\"]", "\"winners\":[1]");
        assertThat(ran.err())
                .contains("Counted by ranked-choice.", "'Cy' has withdrawn.")
                .contains("Rejected 3 of 7 ballots, with a weight of 3. The first is line 4: ");
    }

    @Test
    void aWithdrawnCandidateNeverWinsASeat() throws IOException {
        for (int withdrawn = 2; withdrawn <= 3; withdrawn++) {
            Ran ran = run("3 2~-%d~4 1 0~NAMES".formatted(withdrawn), "");

            assertThat(ran.out()).doesNotContain("[1," + withdrawn + "]", "\"tied\":[2,3]");
        }
    }

    @Test
    void anotherMethodThatTheFileNamesIsPointedOut() throws IOException {
        String file = "{\"tally_method\": \"IRV\"}~40:A>B>C~35:C>B>A~24:B>C>A";
        String remedy = "--system ranked-choice --overvote EXHAUST";

        assertThat(run(file + "~1:A=B", "").err())
                .contains("tally_method IRV was passed over", remedy);
        assertThat(run(file + "~1:A=B", remedy).out()).contains("\"winners\":[3]");
        assertThat(run(file, "").err()).doesNotContain("tally_method");
    }

    @Test
    void bltThatWasSavedAsCsvIsRefusedAsSuch() throws IOException {
        assertThat(run(BLT.replace(' ', ','), "").err()).contains("BLT that was saved as CSV");
    }

    @Test
    void aCodePageIsNotGuessed() throws IOException {
        byte[] file = BLT.replace('~', '\n').getBytes(Charset.forName("windows-1252"));

        assertThat(run(file, "").err()).startsWith("line 6: The text has another encoding.");
        assertThat(run(file, "--encoding windows-1252").out()).isEqualTo(run(BLT, "").out());
    }

    private record Ran(int status, String out, String err) {}

    private Ran run(String file, String options) throws IOException {
        String text =
                file.replace("NAMES", NAMES)
                        .replaceFirst("^CAT", "# DATA TYPE: cat~ALTS")
                        .replace("ALTS", ALTERNATIVES)
                        .replace('~', '\n');
        String half =
                "{\"quorum\":{\"base\":\"CAST\",\"comparison\":\"GE\",\"numerator\":1,\"denominator\":2}}";
        return run(text.getBytes(UTF_8), options.replace("HALF", half));
    }

    private Ran run(byte[] content, String options) throws IOException {
        String file = Files.write(folder.resolve("ballots"), content).toString();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status =
                TallyMain.run(
                        Stream.concat(Stream.of(options.split(" ")), Stream.of(file))
                                .filter(argument -> !argument.isEmpty())
                                .toArray(String[]::new),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8));
        return new Ran(status, out.toString(UTF_8), err.toString(UTF_8));
    }
}
