package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.user.spaces.imports.list.LeftOut;
import com.rechain.dao.user.spaces.imports.list.Question;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The summary of an import of member weights. */
@Schema(name = "WeightImport")
public record ImportView(
        UUID spaceId,
        @Schema(description = "Since when the weights count") Instant effectiveAt,
        @Schema(examples = "49998") int changed,
        @Schema(examples = "2", description = "Lines with the weight that the member already had")
                int unchanged,
        @Schema(description = "The rows of a list that were not used") List<LeftOut.Reason> leftOut,
        @Schema(description = "What was not certain, and how it was read. The preview tells more.")
                List<Question.Doubt> doubts) {}
