package com.rechain.dao.voting.counting.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.voting.box.paper.PaperCount;
import com.rechain.dao.voting.counting.explanation.Explanation;
import com.rechain.dao.voting.counting.explanation.Step;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A certified result in the API.
 *
 * @param decidedBy the rule that decided the outcome
 * @param result the canonical document; {@code resultHash} is its SHA-256
 * @param explanation the sentence of each of the {@code steps}, if the caller asked for them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "ResultView")
public record ResultView(
        UUID proposalId,
        @Schema(ref = "Outcome") String outcome,
        DecidedBy decidedBy,
        @Schema(ref = "EmptySeatsList") @Nullable List<EmptySeats> emptySeats,
        @JsonRawValue @Schema(ref = "ResultDocument") String result,
        @Schema(ref = "Sha256") String resultHash,
        Instant certifiedAt,
        @Schema(description = "With explain=true: a sentence for each step of the arithmetic")
                @Nullable List<String> explanation,
        @Schema(ref = "Steps") @Nullable List<Step> steps,
        @Schema(description = "Only if tellers have entered ballots") @Nullable PaperCount paper) {

    public static ResultView of(
            StoredResult row, Rules rules, boolean explain, @Nullable PaperCount paper) {
        JsonNode document = StrictJson.parse(row.document()).orElseThrow();
        List<EmptySeats> empty = EmptySeats.of(rules, document);
        List<Step> steps =
                explain ? Explanation.of(document, Ground.of(rules, document), empty) : null;
        return new ResultView(
                row.proposalId(),
                row.outcome(),
                DecidedBy.of(document),
                empty.isEmpty() ? null : empty,
                row.document(),
                row.resultHash(),
                row.certifiedAt(),
                steps == null ? null : steps.stream().map(Step::text).toList(),
                steps,
                paper);
    }
}
