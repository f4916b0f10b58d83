package com.rechain.dao.proposal.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Writes votes and meetings as an iCalendar object (RFC 5545). */
public final class CalendarText {
    private static final int MAX_LINE_BYTES = 75;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final StringBuilder text = new StringBuilder();

    private CalendarText() {
        line("BEGIN", "VCALENDAR");
        line("VERSION", "2.0");
        line("PRODID", "-//REChain DAO//Votes//EN");
    }

    /** The iCalendar object of one meeting whose notice has been sent. */
    public static String of(Meeting meeting, String publicUrl) {
        CalendarText calendar = new CalendarText();
        calendar.meeting(CalendarMeeting.of(meeting), publicUrl.replaceAll("/+$", ""));
        calendar.line("END", "VCALENDAR");
        return calendar.text.toString();
    }

    /**
     * The calendar of a space.
     *
     * @param publicUrl the base URL of the web app, without a trailing slash
     */
    static String of(
            String spaceName,
            List<CalendarEvent> votes,
            List<CalendarMeeting> meetings,
            String publicUrl) {
        CalendarText calendar = new CalendarText();

        // Write both names of this property: most apps know only X-WR-CALNAME.
        calendar.line("NAME", escaped(spaceName));
        calendar.line("X-WR-CALNAME", escaped(spaceName));
        calendar.line("REFRESH-INTERVAL;VALUE=DURATION", "PT1H");
        calendar.timeZone();
        votes.forEach(vote -> calendar.vote(vote, publicUrl + "/p/" + vote.id()));
        meetings.forEach(meeting -> calendar.meeting(meeting, publicUrl));
        calendar.line("END", "VCALENDAR");
        return calendar.text.toString();
    }

    /** Adds a UTC time zone, because even a calendar without votes must have a component. */
    private void timeZone() {
        line("BEGIN", "VTIMEZONE");
        line("TZID", "UTC");
        line("BEGIN", "STANDARD");
        line("DTSTART", "19700101T000000");
        line("TZOFFSETFROM", "+0000");
        line("TZOFFSETTO", "+0000");
        line("END", "STANDARD");
        line("END", "VTIMEZONE");
    }

    private void vote(CalendarEvent vote, String url) {
        begin(vote, url);
        // Do not mark the time as busy, because a vote can last for days.
        line("TRANSP", "TRANSPARENT");
        line("END", "VEVENT");
    }

    private void meeting(CalendarMeeting meeting, String publicUrl) {
        begin(meeting.entry(), publicUrl + "/m/" + meeting.entry().id());
        if (meeting.place() != null) {
            line("LOCATION", escaped(meeting.place()));
        }
        line("TRANSP", meeting.form() == MeetingForm.POSTAL ? "TRANSPARENT" : "OPAQUE");
        line("END", "VEVENT");
    }

    private void begin(CalendarEvent vote, String url) {
        line("BEGIN", "VEVENT");
        line("UID", vote.id().toString());
        line("DTSTAMP", time(vote.updatedAt()));
        line("LAST-MODIFIED", time(vote.updatedAt()));
        line("SEQUENCE", Long.toString(vote.version()));
        line("DTSTART", time(vote.startsAt()));
        line("DTEND", time(vote.endsAt()));
        line("SUMMARY", escaped(vote.title()));
        line("URL", url);
        // Repeat the URL here, because some apps do not show the URL property.
        line("DESCRIPTION", escaped(url));
        line("STATUS", vote.canceled() ? "CANCELLED" : "CONFIRMED");
    }

    private static String time(Instant instant) {
        return TIME.format(instant);
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\")
                .replace(";", "\\;")
                .replace(",", "\\,")
                .replace("\r", "")
                .replace("\n", "\\n");
    }

    /** Adds a line. A long one is continued on lines that begin with a space. */
    private void line(String name, String value) {
        String line = name + ":" + value;
        int length = 0;
        for (int i = 0; i < line.length(); i += Character.charCount(line.codePointAt(i))) {
            String character = Character.toString(line.codePointAt(i));
            int bytes = character.getBytes(UTF_8).length;
            if (length + bytes > MAX_LINE_BYTES) {
                text.append("\r\n ");
                length = 1;
            }
            text.append(character);
            length += bytes;
        }
        text.append("\r\n");
    }
}
