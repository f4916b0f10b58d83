package com.rechain.dao.notification.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Encodes the {@code From} and {@code Subject} headers, so that mail clients show non-ASCII and
 * special characters correctly.
 */
final class MailHeaders {
    private static final Pattern NAMED = Pattern.compile("\\s*\"?(.*?)\"?\\s*<([^<>]+)>\\s*");

    /** Whitespace, control characters, and characters with a special meaning in the field. */
    private static final Pattern SPECIAL = Pattern.compile("[\\s\\p{Cntrl}\"\\\\<>]+");

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");

    /** Keeps a line of encoded words, with the field's name, within 76 characters (RFC 2047). */
    private static final int MAX_BYTES = 39;

    /** Starts an encoded word. User text with it is encoded, or clients would decode it. */
    private static final String ENCODED = "=?";

    private MailHeaders() {}

    /** The address in a setting that may have a name too: {@code Our coop <votes@example.org>}. */
    static String address(String from) {
        Matcher named = NAMED.matcher(from);
        return (named.matches() ? named.group(2) : from).strip();
    }

    /** The display name in the {@code from} setting, or {@code platform} if it has none. */
    static String name(String from, String platform) {
        Matcher named = NAMED.matcher(from);
        return named.matches() && !named.group(1).isBlank() ? named.group(1) : platform;
    }

    /**
     * The value of {@code From}.
     *
     * @param name blank for no name
     * @param prefix stands before the name; may be empty
     */
    static String of(String address, String name, String prefix) {
        String shown = SPECIAL.matcher(prefix + " " + name).replaceAll(" ").strip();
        return shown.isEmpty() ? address : encoded(shown) + " <" + address + ">";
    }

    /** The value of {@code Subject}. */
    static String subject(String text) {
        String line = CONTROL.matcher(text).replaceAll(" ");
        return isPlain(line) ? line : String.join(" ", words(line));
    }

    private static String encoded(String name) {
        return isPlain(name) ? '"' + name + '"' : String.join(" ", words(name));
    }

    private static boolean isPlain(String text) {
        return MailAddress.isAscii(text) && !text.contains(ENCODED);
    }

    private static List<String> words(String name) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (int character : name.codePoints().toArray()) {
            String next = Character.toString(character);
            if ((word + next).getBytes(UTF_8).length > MAX_BYTES) {
                words.add(word(word));
                word.setLength(0);
            }
            word.append(next);
        }
        words.add(word(word));
        return words;
    }

    private static String word(CharSequence text) {
        String content = Base64.getEncoder().encodeToString(text.toString().getBytes(UTF_8));
        return "=?UTF-8?B?" + content + "?=";
    }
}
