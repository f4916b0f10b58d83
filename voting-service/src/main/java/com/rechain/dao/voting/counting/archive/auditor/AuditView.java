package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The votes and meetings that an auditor may read with a secret link. */
@Schema(name = "Audit")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record AuditView(
        Space space,
        AuditScope.Kind kind,
        Instant expiresAt,
        @Schema(
                        description =
                                "False for a link from before links showed names: it reads only the archive")
                boolean showsNames,
        @Schema(
                        description =
                                "The link shows the changes of weights of this time. For a period, it is that period")
                AuditScope.Period period,
        @Schema(description = "The finished meetings, by their starts")
                List<FinishedMeeting> meetings,
        @Schema(
                        description =
                                "The decided and canceled votes outside those meetings, by their ends")
                List<Vote> votes,
        @Schema(
                        description =
                                "False if a period has grown beyond 5,000 votes; the later ones are not listed")
                boolean complete) {

    /** The space as it is named now. */
    @Schema(name = "AuditedSpace")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record Space(UUID id, String name, @Nullable String timeZone) {}

    /** A vote that is over. */
    @Schema(name = "AuditedVote")
    record Vote(
            UUID id,
            String title,
            Instant endsAt,
            @Schema(description = "A canceled vote has no archive") boolean canceled) {}

    /** A meeting whose minutes are finished. */
    @Schema(name = "AuditedMeeting")
    record FinishedMeeting(UUID id, String title, Instant startsAt, List<UUID> voteIds) {}
}
