package com.rechain.dao.notification.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.notification.mail.render.RenderedMail;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.util.QPEncoderStream;

/**
 * A rendered mail with its envelope and header fields.
 *
 * @param fromField the sender with its name, encoded
 */
record MimeMail(
        UUID id,
        Instant date,
        MailAddress from,
        String fromField,
        MailAddress to,
        RenderedMail rendered) {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);
    private static final Pattern HOST = Pattern.compile("(?<=://)[^/:?#]+");

    /** Quoted-printable text never contains {@code =_}. */
    private static final String BOUNDARY = "=_alternative";

    private static final String OUTER_BOUNDARY = "=_mixed";
    private static final String TEXTS = "multipart/alternative; boundary=\"" + BOUNDARY + "\"";
    private static final String MIXED = "multipart/mixed; boundary=\"" + OUTER_BOUNDARY + "\"";

    /** The header fields, encoded but not folded. */
    Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Date", DATE.format(date));
        headers.put("From", fromField);
        headers.put("To", to.text());
        headers.put("Subject", MailHeaders.subject(rendered.subject()));
        // The id is the same for every attempt, so that mail clients can detect duplicates.
        headers.put("Message-ID", "<" + id + "@" + from.domain() + ">");
        headers.put("Auto-Submitted", "auto-generated");
        String unsubscribeUrl = rendered.unsubscribeUrl();
        if (unsubscribeUrl != null) {
            headers.put("List-Unsubscribe", "<" + withAsciiHost(unsubscribeUrl) + ">");
            headers.put("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        }
        headers.put("MIME-Version", "1.0");
        headers.put("Content-Type", rendered.calendar() == null ? TEXTS : MIXED);
        return headers;
    }

    /** The whole message. It is ASCII unless an address {@link MailAddress#needsUtf8}. */
    byte[] source() {
        ByteArrayOutputStream source = new ByteArrayOutputStream();
        headers().forEach((name, value) -> line(source, field(name, value)));
        String calendar = rendered.calendar();
        if (calendar != null) {
            line(source, "\r\n--" + OUTER_BOUNDARY);
            line(source, "Content-Type: " + TEXTS);
        }
        part(source, "text/plain", rendered.text());
        part(source, "text/html", rendered.html());
        line(source, "\r\n--" + BOUNDARY + "--");
        if (calendar != null) {
            attach(source, CalendarMessage.of(calendar, from, to));
        }
        return source.toByteArray();
    }

    private static void attach(ByteArrayOutputStream source, CalendarMessage calendar) {
        line(source, "\r\n--" + OUTER_BOUNDARY);
        line(source, "Content-Type: text/calendar; charset=UTF-8; method=" + calendar.method());
        line(source, "Content-Disposition: attachment; filename=\"meeting.ics\"");
        line(source, "Content-Transfer-Encoding: base64\r\n");
        line(source, Base64.getMimeEncoder().encodeToString(calendar.text().getBytes(UTF_8)));
        line(source, "--" + OUTER_BOUNDARY + "--");
    }

    private static String field(String name, String value) {
        return name + ": " + MimeUtility.fold(name.length() + 2, value);
    }

    private static void part(ByteArrayOutputStream source, String type, String text) {
        line(source, "\r\n--" + BOUNDARY);
        line(source, "Content-Type: " + type + "; charset=UTF-8");
        line(source, "Content-Transfer-Encoding: quoted-printable\r\n");
        // Closing flushes the encoder, and has no effect on the in-memory stream.
        try (OutputStream encoder = new QPEncoderStream(source)) {
            encoder.write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void line(ByteArrayOutputStream source, String text) {
        source.writeBytes((text + "\r\n").getBytes(UTF_8));
    }

    private static String withAsciiHost(String url) {
        return HOST.matcher(url)
                .replaceFirst(host ->
                        Matcher.quoteReplacement(
                                MailAddress.asciiDomain(host.group()).orElse(host.group())));
    }
}
