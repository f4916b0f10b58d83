package com.rechain.dao.voting.meeting.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.paper.PaperCount;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The facts of a meeting's votes that its minutes state. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record MeetingRecord(
        UUID meetingId,
        @Schema(description = "Null until the minutes are finished") @Nullable MinutesSeal minutes,
        @Schema(description = "The voters who are in the journal or have attended a vote")
                List<Attendee> attendees,
        @Schema(description = "Of the attendees' weights") int weightDecimals,
        @Nullable String weightUnit,
        List<MeetingVoteRecord> votes,
        @Schema(
                        description =
                                "The records of the addenda, byte for byte. The public log has the SHA-256 of each")
                List<String> addenda) {

    /** The record of the minutes in the public log. */
    public record MinutesSeal(
            @Schema(ref = "Sha256") String journalHash,
            @Schema(ref = "Sha256") String notesHash,
            @Schema(ref = "Sha256") String recordHash,
            Instant finishedAt,
            UUID finishedBy) {

        static MinutesSeal of(String document) {
            JsonNode fields = StrictJson.parse(document).orElseThrow();
            return new MinutesSeal(
                    fields.path("journalHash").asText(),
                    fields.path("notesHash").asText(),
                    Sha256.hex(document),
                    Instant.parse(fields.path("at").asText()),
                    UUID.fromString(fields.path("by").asText()));
        }
    }

    /** A voter's own weight, as it was last frozen. */
    public record Attendee(UUID memberId, @Schema(ref = "WholeNumber") String weight) {}

    /** How a vote was held. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record MeetingVoteRecord(
            UUID proposalId,
            @Schema(description = "As in its result, or CANCELED; null until then")
                    @Nullable String outcome,
            @Schema(ref = "Sha256") @Nullable String resultHash,
            Instant startsAt,
            Instant endsAt,
            @Schema(description = "When it was held, if it was entered afterwards")
                    @Nullable Instant heldAt,
            List<UUID> excluded,
            @Schema(description = "Null until its ballots are final")
                    @Nullable VoteAttendance present,
            @Schema(description = "Null without a confirmed sheet, and until the outcome")
                    @Nullable PaperCount paper,
            @Schema(
                            description =
                                    "The voters who had a row on its sheet, and are not on a confirmed one")
                    List<UUID> removedRows,
            @Schema(
                            description =
                                    "The officers who decided to count without paper, first the one who asked")
                    List<UUID> waivedBy) {}

    /** The voters who attended a vote, excluding proxy holders without a vote of their own. */
    public record VoteAttendance(
            long voters,
            @Schema(ref = "WholeNumber") String weight,
            long inPerson,
            long represented) {

        static VoteAttendance of(JsonNode attended) {
            long voters = attended.path("voters").asLong();
            int represented = attended.path("represented").size();
            return new VoteAttendance(
                    voters, attended.path("weight").asText(), voters - represented, represented);
        }
    }
}
