package com.rechain.dao.notification.webhook.chat;

import java.util.function.UnaryOperator;

/** Makes a text safe and short enough for a chat. */
final class ChatText {
    /** A zero-width space. After an @, it prevents the chat from treating the text as a mention. */
    private static final String BREAK = "\u200b";

    private ChatText() {}

    /** One line for a field that has no markup. */
    static String line(String text, int max) {
        return line(text, UnaryOperator.identity(), max);
    }

    /** One line of at most {@code max} UTF-16 units. Truncation splits no character or escape. */
    static String line(String text, UnaryOperator<String> escape, int max) {
        StringBuilder line = new StringBuilder();
        for (int point : text.replaceAll("[\\p{Cc}\\v]+", " ").codePoints().toArray()) {
            String next = point == '@' ? "@" + BREAK : escape.apply(Character.toString(point));
            if (line.length() + next.length() >= max) {
                return line + "…";
            }
            line.append(next);
        }
        return line.toString();
    }
}
