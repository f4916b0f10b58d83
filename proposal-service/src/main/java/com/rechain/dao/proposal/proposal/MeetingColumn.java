package com.rechain.dao.proposal.proposal;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Stores which meeting and agenda item a proposal belongs to, as JSON in {@code meeting}. */
public final class MeetingColumn {

    private static final ObjectMapper JSON =
            JsonMapper.builder()
                    .addModule(new JavaTimeModule())
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    .build();

    private MeetingColumn() {}

    public static @Nullable MeetingPart read(ResultSet row) throws SQLException {
        return parse(row.getString("meeting"));
    }

    static @Nullable MeetingPart parse(@Nullable String stored) {
        return stored == null ? null : UncheckedJson.read(JSON, stored, MeetingPart.class);
    }

    static String stored(MeetingPart part) {
        return UncheckedJson.text(JSON, part);
    }
}
