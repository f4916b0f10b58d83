package com.rechain.dao.proposal.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CalendarTextTest {
    private static final UUID ID = UUID.fromString("0199d3a0-0000-7000-8000-000000000001");

    @Test
    void aVoteIsAnEventFromItsStartToItsEnd() {
        assertThat(calendar(vote("Fund the library", false)))
                .isEqualTo(
                        """
                        BEGIN:VCALENDAR
                        VERSION:2.0
                        PRODID:-//REChain DAO//Votes//EN
                        NAME:Harbour
                        X-WR-CALNAME:Harbour
                        REFRESH-INTERVAL;VALUE=DURATION:PT1H
                        BEGIN:VTIMEZONE
                        TZID:UTC
                        BEGIN:STANDARD
                        DTSTART:19700101T000000
                        TZOFFSETFROM:+0000
                        TZOFFSETTO:+0000
                        END:STANDARD
                        END:VTIMEZONE
                        BEGIN:VEVENT
                        UID:0199d3a0-0000-7000-8000-000000000001
                        DTSTAMP:20260430T080000Z
                        LAST-MODIFIED:20260430T080000Z
                        SEQUENCE:3
                        DTSTART:20260501T100000Z
                        DTEND:20260508T100000Z
                        SUMMARY:Fund the library
                        URL:https://dao.example/p/0199d3a0-0000-7000-8000-000000000001
                        DESCRIPTION:https://dao.example/p/0199d3a0-0000-7000-8000-000000000001
                        STATUS:CONFIRMED
                        TRANSP:TRANSPARENT
                        END:VEVENT
                        END:VCALENDAR
                        """
                                .replace("\n", "\r\n"));
    }

    @Test
    void aCalendarWithoutVotesHasAComponent() {
        assertThat(CalendarText.of("Harbour", List.of(), List.of(), "https://dao.example"))
                .endsWith("\r\nEND:VTIMEZONE\r\nEND:VCALENDAR\r\n");
    }

    @Test
    void aCanceledVoteIsMarked() {
        assertThat(calendar(vote("Fund the library", true))).contains("\r\nSTATUS:CANCELLED\r\n");
    }

    @Test
    void charactersWithAMeaningAreEscaped() {
        assertThat(calendar(vote("Roof, walls; \\ doors", false)))
                .contains("\r\nSUMMARY:Roof\\, walls\\; \\\\ doors\r\n");
    }

    @Test
    void longLinesAreFoldedBetweenCharacters() {
        String title = "Ein größeres Dach für die Hafenbücherei 🏛 ".repeat(4).strip();

        String calendar = calendar(vote(title, false));

        assertThat(calendar.split("\r\n", -1))
                .allSatisfy(line -> assertThat(line.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(75));
        assertThat(calendar.replace("\r\n ", "")).contains("\r\nSUMMARY:" + title + "\r\n");
    }

    private static String calendar(CalendarEvent vote) {
        return CalendarText.of("Harbour", List.of(vote), List.of(), "https://dao.example");
    }

    private static CalendarEvent vote(String title, boolean canceled) {
        return new CalendarEvent(
                ID,
                title,
                Instant.parse("2026-05-01T10:00:00Z"),
                Instant.parse("2026-05-08T10:00:00Z"),
                canceled,
                Instant.parse("2026-04-30T08:00:00Z"),
                3);
    }
}
