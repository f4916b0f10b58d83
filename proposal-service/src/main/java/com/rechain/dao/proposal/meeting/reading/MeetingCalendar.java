package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.proposal.calendar.CalendarText;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Responds with the calendar entry of a meeting. A draft or a rehearsal has none. */
@ApplicationScoped
public class MeetingCalendar {

    public static final String TYPE = "text/calendar";

    private final String publicUrl;

    MeetingCalendar(@ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.publicUrl = publicUrl;
    }

    public Response of(Meeting meeting) {
        if (meeting.state() == MeetingState.DRAFT || meeting.isRehearsal()) {
            throw MeetingRefusals.noMeeting(meeting.id());
        }
        return Response.ok(CalendarText.of(meeting, publicUrl).getBytes(StandardCharsets.UTF_8))
                .type(TYPE + "; charset=utf-8")
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"meeting.ics\"")
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER)
                .build();
    }
}
