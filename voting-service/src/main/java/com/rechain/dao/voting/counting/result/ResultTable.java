package com.rechain.dao.voting.counting.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.export.TableContent;
import com.rechain.dao.platform.http.export.TableWriter;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.Box;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A certified result as a table with one row for each option. Columns about the whole vote repeat
 * in every row, so that the tables of several votes can be concatenated.
 */
record ResultTable(StoredResult result, Box box, @Nullable String title, WeightScale scale)
        implements TableContent {

    @Override
    public void writeTo(TableWriter table) throws IOException {
        JsonNode document = StrictJson.parse(result.document()).orElseThrow();
        Set<Integer> winners = new HashSet<>();
        document.path("winners").forEach(winner -> winners.add(winner.intValue()));
        JsonNode present = document.at("/eligible/present");
        boolean hasAttendance = present.isObject();
        row(
                table,
                hasAttendance ? List.of("presentVoters", "presentWeight") : List.of(),
                "option",
                "label",
                "score",
                "exactScore",
                "won",
                "outcome",
                "ballots",
                "castWeight",
                "eligibleVoters",
                "eligibleWeight",
                "endsAt",
                "certifiedAt",
                "proposalId",
                "resultHash",
                "title",
                "unit");
        WeightScale ofScores = box.scoreScale(scale);
        for (JsonNode score : document.path("scores")) {
            int option = score.path("choice").intValue();
            row(
                    table,
                    hasAttendance
                            ? List.of(
                                    integerAt(present, "/voters"),
                                    scale.amount(integerAt(present, "/weight")))
                            : List.of(),
                    option,
                    score.path("label").asText(),
                    document.has("sealed")
                            ? null
                            : ofScores.amount(new BigDecimal(score.path("score").asText())),
                    exact(score.path("exact").asText(), ofScores),
                    winners.contains(option) ? "yes" : "no",
                    result.outcome(),
                    integerAt(document, "/cast/ballots"),
                    scale.amount(integerAt(document, "/cast/weight")),
                    integerAt(document, "/eligible/voters"),
                    scale.amount(integerAt(document, "/eligible/weight")),
                    Instant.parse(document.path("endsAt").asText()),
                    result.certifiedAt(),
                    result.proposalId(),
                    result.resultHash(),
                    title,
                    scale.unit());
        }
    }

    /**
     * The attendance columns exist only if the result records an attendance, so that the checksums
     * of other tables do not change.
     */
    private static void row(TableWriter table, List<Object> attendance, @Nullable Object... cells)
            throws IOException {
        table.row(Stream.concat(Arrays.stream(cells), attendance.stream()).toArray());
    }

    private static String exact(String fraction, WeightScale scale) {
        if (fraction.isEmpty() || scale.decimals() == 0) {
            return fraction;
        }
        int slash = fraction.indexOf('/');
        return slash < 0
                ? scale.amount(new BigDecimal(fraction)).toPlainString()
                : fraction + "0".repeat(scale.decimals());
    }

    private static BigInteger integerAt(JsonNode document, String path) {
        return new BigInteger(document.at(path).asText());
    }
}
