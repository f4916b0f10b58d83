package com.rechain.dao.proposal.proposal.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A proposal's stored content, for the OpenAPI document only. The API sends the stored JSON. */
@Schema(name = "ProposalWording")
public record WordingSchema(
        String title,
        @Schema(description = "Markdown.") String body,
        @Schema(examples = "single-choice") String system,
        List<String> choices,
        @Nullable RulesSchema rules,
        @Nullable Instant startsAt,
        Instant endsAt,
        List<String> labels,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<ActionSchema> actions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TimelockSchema timelock) {
    public static final String REFERENCE = "#/components/schemas/ProposalWording";
}
