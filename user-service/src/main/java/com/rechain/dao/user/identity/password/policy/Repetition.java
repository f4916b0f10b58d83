package com.rechain.dao.user.identity.password.policy;

import java.util.List;

/** Detects repeated text and sequences of neighbouring characters. */
final class Repetition {
    private static final List<String> SEQUENCES =
            List.of(
                    "abcdefghijklmnopqrstuvwxyz",
                    "0123456789",
                    "qwertyuiopasdfghjklzxcvbnm",
                    "qwertzuiopasdfghjklyxcvbnm",
                    "azertyuiopqsdfghjklmwxcvbn",
                    "1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p");

    private Repetition() {}

    /**
     * The shortest text that gives {@code text} if it is repeated. The last repetition may be cut
     * off.
     */
    static String unit(String text) {
        // The prefix function of Knuth, Morris and Pratt: the length of the longest border.
        int[] border = new int[text.length()];
        for (int i = 1, k = 0; i < text.length(); i++) {
            while (k > 0 && text.charAt(i) != text.charAt(k)) {
                k = border[k - 1];
            }
            k += text.charAt(i) == text.charAt(k) ? 1 : 0;
            border[i] = k;
        }
        int period = text.length() - (text.isEmpty() ? 0 : border[text.length() - 1]);
        return period * 2 <= text.length() ? text.substring(0, period) : text;
    }

    /**
     * Whether {@code text} only follows the alphabet, the digits or the keys of a keyboard,
     * forwards or backwards. The sequence may wrap around.
     */
    static boolean isSequence(String text) {
        String backwards = new StringBuilder(text).reverse().toString();
        return SEQUENCES.stream().anyMatch(row -> follows(row, text) || follows(row, backwards));
    }

    private static boolean follows(String row, String text) {
        return text.length() > 3 && row.repeat(text.length() / row.length() + 2).contains(text);
    }
}
