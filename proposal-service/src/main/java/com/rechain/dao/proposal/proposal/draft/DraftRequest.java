package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.proposal.proposal.content.ProposalContent;
import com.rechain.dao.proposal.proposal.schema.ActionSchema;
import com.rechain.dao.proposal.proposal.schema.RulesSchema;
import com.rechain.dao.proposal.proposal.schema.TimelockSchema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request for a new draft. */
@Schema(
        name = "DraftRequest",
        requiredProperties = {"spaceId", "title", "system", "endsAt"})
public record DraftRequest(
        @Nullable UUID spaceId,
        @Schema(minLength = 1, maxLength = 200) @Nullable String title,
        @Schema(nullable = true, maxLength = 50_000, description = "Markdown. It can be left out.")
                @Nullable String body,
        @Schema(
                        enumeration = {
                            "basic",
                            "optimistic",
                            "single-choice",
                            "approval",
                            "weighted",
                            "quadratic",
                            "score",
                            "borda",
                            "ranked-choice",
                            "stv",
                            "copeland",
                            "schulze",
                            "budget"
                        })
                @Nullable String system,
        @Schema(
                        minItems = 1,
                        maxItems = 500,
                        uniqueItems = true,
                        description =
                                "1 to 200 characters each. Only an election can have a single one. A basic vote always has For, Against and Abstain, and does not need to send them.")
                @Nullable List<@Nullable String> choices,
        @Schema(
                        ref = RulesSchema.REFERENCE,
                        description =
                                "Only what differs from the defaults of the voting system, or a preset and what differs from it. docs/formats/vote-file.md describes all rules.")
                @Nullable JsonNode rules,
        @Schema(
                        nullable = true,
                        description =
                                "Null or missing: the vote starts when the proposal is published.")
                @Nullable Instant startsAt,
        @Nullable Instant endsAt,
        @Schema(
                        maxItems = 10,
                        uniqueItems = true,
                        description = "1 to 40 characters each. They are stored in lower case.")
                @Nullable List<@Nullable String> labels,
        @Schema(
                        implementation = ActionSchema.class,
                        type = SchemaType.ARRAY,
                        nullable = true,
                        maxItems = 10,
                        description =
                                "The actions that are carried out, in this order, after the proposal has succeeded and its timelock has passed.")
                @Nullable JsonNode actions,
        @Schema(ref = TimelockSchema.REFERENCE) @Nullable JsonNode timelock,
        @Schema(
                        minimum = "0",
                        maximum = "" + WeightScale.MAX_DECIMALS,
                        description =
                                "For a copy: the decimals of the amounts in rules and actions. They are converted to those of the space, which they have by default.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer weightDecimals) {

    ProposalContent content() {
        return new ProposalContent(
                title, body, system, choices, rules, startsAt, endsAt, labels, actions, timelock);
    }
}
