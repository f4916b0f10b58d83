package com.rechain.dao.devstack.mail;

import jakarta.mail.Address;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.IDN;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A received mail.
 *
 * @param number sequence number since the catcher started, from 1
 * @param to addresses without names
 * @param text the plain text; empty if there is none
 * @param html empty if there is none
 * @param headers as they arrived, one per line
 * @param size in bytes
 */
record CaughtMail(
        int number,
        Instant receivedAt,
        String from,
        List<String> to,
        String subject,
        String text,
        String html,
        String headers,
        int size) {

    /** Parses a mail. An invalid one is kept as raw text. */
    static CaughtMail parse(int number, Instant receivedAt, byte[] data) {
        String raw = new String(data, StandardCharsets.UTF_8);
        String headers = raw.split("\r?\n\r?\n", 2)[0];
        try {
            MimeMessage message =
                    new MimeMessage(
                            Session.getInstance(new Properties()), new ByteArrayInputStream(data));
            return new CaughtMail(
                    number,
                    receivedAt,
                    String.join(", ", addresses(message.getFrom())),
                    addresses(message.getAllRecipients()),
                    Optional.ofNullable(message.getSubject()).orElse(""),
                    content(message, "text/plain"),
                    content(message, "text/html"),
                    headers,
                    data.length);
        } catch (MessagingException | IOException e) {
            String subject = "(not a valid mail: " + e.getMessage() + ")";
            return new CaughtMail(
                    number, receivedAt, "", List.of(), subject, raw, "", headers, data.length);
        }
    }

    /** Whether a recipient has this address; the domain may be Unicode or Punycode. */
    boolean isFor(String address) {
        return to.stream()
                .map(CaughtMail::withUnicodeDomain)
                .anyMatch(withUnicodeDomain(address)::equalsIgnoreCase);
    }

    private static String withUnicodeDomain(String address) {
        int domain = address.lastIndexOf('@') + 1;
        return address.substring(0, domain) + IDN.toUnicode(address.substring(domain));
    }

    /** Null means that the header is missing. */
    private static List<String> addresses(Address @Nullable [] addresses) {
        return Stream.ofNullable(addresses)
                .flatMap(Arrays::stream)
                .map(address ->
                        address instanceof InternetAddress internet
                                ? internet.getAddress()
                                : address.toString())
                .toList();
    }

    /** The first part of this type, decoded; empty if there is none. */
    private static String content(Part part, String type) throws MessagingException, IOException {
        if (part.isMimeType(type)) {
            return part.getContent().toString();
        }
        if (part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                BodyPart inner = parts.getBodyPart(i);
                String found = content(inner, type);
                if (!found.isEmpty()) {
                    return found;
                }
            }
        }
        return "";
    }
}
