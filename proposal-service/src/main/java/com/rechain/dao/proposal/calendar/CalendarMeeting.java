package com.rechain.dao.proposal.calendar;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import org.jspecify.annotations.Nullable;

/** A meeting in a calendar. It omits how to join online, because non-members read calendars too. */
record CalendarMeeting(CalendarEvent entry, @Nullable String place, MeetingForm form) {

    static CalendarMeeting of(Meeting meeting) {
        MeetingDetails details = meeting.details();
        return new CalendarMeeting(
                new CalendarEvent(
                        meeting.id(),
                        details.title(),
                        details.startsAt(),
                        details.endsAt(),
                        meeting.state() == MeetingState.CANCELED,
                        meeting.steps().getLast().at(),
                        meeting.version()),
                details.place(),
                details.form());
    }
}
