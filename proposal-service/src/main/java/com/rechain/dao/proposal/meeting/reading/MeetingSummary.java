package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.storage.sql.Columns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A meeting in lists. */
public record MeetingSummary(
        UUID id,
        UUID spaceId,
        MeetingState state,
        String title,
        MeetingForm form,
        Instant startsAt,
        Instant endsAt,
        @Nullable String place,
        boolean rehearsal) {

    static MeetingSummary read(ResultSet row) throws SQLException {
        return new MeetingSummary(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                MeetingState.valueOf(row.getString("state")),
                row.getString("title"),
                MeetingForm.valueOf(row.getString("form")),
                Columns.instant(row, "starts_at"),
                Columns.instant(row, "ends_at"),
                row.getString("place"),
                row.getBoolean("rehearsal"));
    }
}
