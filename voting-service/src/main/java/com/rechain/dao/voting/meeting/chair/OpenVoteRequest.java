package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The request by which a meeting's chair opens the vote on an agenda item or amendment. */
public record OpenVoteRequest(
        @Schema(description = "An item, or an admitted amendment") @NotNull UUID subjectId,
        @Schema(description = "The hash of the text that the chair sees; required for a first vote")
                @Size(max = 64)
                @Nullable String textHash,
        @Schema(description = "FIRST if it is missing") MeetingVote.@Nullable VoteKind kind,
        @Schema(
                        description =
                                "The members who may not vote in it. By default, those of the item's last vote, or of the notice")
                @Size(max = 200)
                @Nullable List<@NotNull UUID> excluded,
        @Schema(description = "When it was held on paper, if it is entered afterwards")
                @Nullable Instant heldAt) {

    MeetingsApi.Opening toOpening(UUID officerId, Meeting seen, List<String> withdrawn) {
        return new MeetingsApi.Opening(
                officerId,
                subjectId,
                textHash,
                Objects.requireNonNullElse(kind, MeetingVote.VoteKind.FIRST),
                excluded == null
                        ? inheritedExclusions(seen)
                        : excluded.stream().distinct().toList(),
                heldAt,
                seen.votes().size(),
                withdrawn);
    }

    /** The members excluded from the item, who are excluded from its amendments too. */
    List<UUID> inheritedExclusions(Meeting seen) {
        return seen.itemOf(subjectId).map(MeetingItem::nextExcluded).orElse(List.of());
    }
}
