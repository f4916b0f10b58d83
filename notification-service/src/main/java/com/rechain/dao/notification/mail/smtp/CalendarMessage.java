package com.rechain.dao.notification.mail.smtp;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A calendar entry in the form that mail clients need (RFC 5546 and 6047). Without a method,
 * Outlook cannot open it. Without an organizer and an attendee, a later mail can neither update nor
 * cancel it.
 */
record CalendarMessage(String method, String text) {
    private static final String CALENDAR = "BEGIN:VCALENDAR\r\n";
    private static final Pattern EVENT = Pattern.compile("(?m)^BEGIN:VEVENT\r\n");

    /** Folds lines at the limit of 75 bytes. A non-ASCII character takes up to four. */
    private static final Pattern PART_OF_A_LINE =
            Pattern.compile("[\\x00-\\x7f]{1,72}|[^\\x00-\\x7f]{1,18}");

    /**
     * @param entry an iCalendar object with one event
     */
    static CalendarMessage of(String entry, MailAddress from, MailAddress to) {
        String method = entry.contains("\r\nSTATUS:CANCELLED\r\n") ? "CANCEL" : "REQUEST";
        // The platform reads no replies, so it asks for none.
        String people =
                line("ORGANIZER:mailto:" + from.text())
                        + line("ATTENDEE;RSVP=FALSE:mailto:" + to.text());
        String withPeople =
                EVENT.matcher(entry)
                        .replaceFirst(event -> Matcher.quoteReplacement(event.group() + people));
        return new CalendarMessage(
                method, withPeople.replaceFirst(CALENDAR, CALENDAR + "METHOD:" + method + "\r\n"));
    }

    private static String line(String text) {
        return PART_OF_A_LINE
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\r\n ", "", "\r\n"));
    }
}
