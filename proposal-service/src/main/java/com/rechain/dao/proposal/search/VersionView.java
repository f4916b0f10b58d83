package com.rechain.dao.proposal.search;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.proposal.proposal.schema.WordingSchema;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** One version of a proposal's content, in API responses. */
@Schema(name = "ProposalVersion")
public record VersionView(
        int revision,
        UUID editedBy,
        Instant editedAt,
        @Schema(description = "Whether this is the wording that was published.") boolean published,
        @Schema(ref = WordingSchema.REFERENCE, description = "The content of this version.")
                @JsonRawValue
                String content) {}
