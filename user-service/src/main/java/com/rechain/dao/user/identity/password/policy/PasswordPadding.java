package com.rechain.dao.user.identity.password.policy;

/**
 * The digits, punctuation and spaces that people put around a word to make it a longer password.
 */
final class PasswordPadding {
    private PasswordPadding() {}

    /** {@code text} without the padding at both ends; empty if it has nothing else. */
    static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end
                && !Character.isLetter(text.charAt(start))
                && isAscii(text.charAt(start))) {
            start++;
        }
        while (end > start
                && !Character.isLetter(text.charAt(end - 1))
                && isAscii(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Only ASCII is padding. A row of emoji is hard to guess. */
    private static boolean isAscii(char c) {
        return c < 128;
    }
}
