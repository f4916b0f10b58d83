package com.rechain.dao.platform.domain.meeting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The voting rules of a meeting's agenda item or amendment. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MeetingRules(
        @Schema(examples = "basic") String system,
        @Schema(
                        ref = "#/components/schemas/Rules",
                        description =
                                "In a draft, the rules that were chosen. From the notice on, the complete ones.")
                JsonNode rules,
        @Schema(description = "Null in a draft.") @Nullable String rulesHash) {}
