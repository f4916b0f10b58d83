package com.rechain.dao.notification.mail.sending;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the fields {@code From} and {@code Subject}, so that all mail programs show them as they
 * were written.
 */
final class Sender {
    private static final Pattern NAMED = Pattern.compile("\\s*\"?(.*?)\"?\\s*<([^<>]+)>\\s*");

    /** Spaces, line breaks, and what has a meaning in the field. */
    private static final Pattern SPECIAL = Pattern.compile("[\\s\\p{Cntrl}\"\\\\<>]+");

    /** An encoded word has at most 75 characters (RFC 2047), which have room for 45 bytes. */
    private static final int MOST_BYTES = 45;

    /** Begins an encoded word. Mail programs would decode it in the text of a user too. */
    private static final String ENCODED = "=?";

    private Sender() {}

    /**
     * The value of {@code From}.
     *
     * @param from an address, also with a name: {@code Our coop <votes@example.org>}
     * @param platform the name to use if {@code from} has none; blank for no name
     * @param prefix stands before the name; may be empty
     */
    static String of(String from, String platform, String prefix) {
        Matcher named = NAMED.matcher(from);
        boolean hasAddress = named.matches();
        String name = hasAddress && !named.group(1).isBlank() ? named.group(1) : platform;
        String address = hasAddress ? named.group(2) : from.strip();
        String shown = SPECIAL.matcher(prefix + " " + name).replaceAll(" ").strip();
        return shown.isEmpty() ? address : encoded(shown) + " <" + address + ">";
    }

    /**
     * The value of {@code Subject}. The mail client library encodes all that is not ASCII itself.
     */
    static String subject(String text) {
        return isAscii(text) && text.contains(ENCODED) ? String.join(" ", words(text)) : text;
    }

    private static String encoded(String name) {
        return isAscii(name) && !name.contains(ENCODED)
                ? '"' + name + '"'
                : String.join(" ", words(name));
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x7F);
    }

    private static List<String> words(String name) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (int character : name.codePoints().toArray()) {
            String next = Character.toString(character);
            if ((word + next).getBytes(UTF_8).length > MOST_BYTES) {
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
