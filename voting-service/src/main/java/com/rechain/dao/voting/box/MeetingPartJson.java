package com.rechain.dao.voting.box;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.encoding.UncheckedJson;

/** Converts a vote's meeting details to and from their JSON in the database. */
final class MeetingPartJson {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .findAndAddModules()
                    .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                    // The column has only ASCII.
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .build();

    private MeetingPartJson() {}

    static String json(MeetingPart part) {
        return UncheckedJson.text(JSON, part);
    }

    static MeetingPart read(String json) {
        return UncheckedJson.read(JSON, json, MeetingPart.class);
    }
}
