package com.rechain.dao.proposal.search.query;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.proposal.proposal.MeetingColumn;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.content.TextListConverter;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import com.rechain.dao.proposal.proposal.state.Timeline;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A proposal in lists. */
@Schema(name = "ProposalSummary")
public record ProposalSummary(
        UUID id,
        UUID spaceId,
        long number,
        UUID authorId,
        String title,
        String system,
        List<String> labels,
        ProposalState state,
        @Schema(nullable = true) @Nullable Instant startsAt,
        Instant endsAt,
        Instant createdAt,
        @Schema(nullable = true) @Nullable Instant publishedAt,
        @Schema(description = "Its place in a meeting. Missing in other proposals.")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable MeetingPart meeting,
        @JsonIgnore Timeline timeline) {

    static ProposalSummary read(ResultSet row, Instant now) throws SQLException {
        Timeline timeline = ProposalRows.timeline(row);
        return new ProposalSummary(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                row.getLong("number"),
                Columns.id(row, "author_id"),
                row.getString("title"),
                row.getString("voting_system"),
                TextListConverter.read(row.getString("labels")),
                ProposalState.at(timeline, now),
                timeline.startsAt(),
                timeline.endsAt(),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "published_at"),
                MeetingColumn.read(row),
                timeline);
    }
}
