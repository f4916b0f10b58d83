package com.rechain.dao.notification.webhook;

import java.util.stream.IntStream;

/** Masks the secret part (path and query) of a Discord or Slack webhook URL in API responses. */
public final class ChatUrlMask {
    private static final String MASK = "/***";
    private static final int VISIBLE_CHARACTERS = 4;

    /** A shorter secret is masked completely. */
    private static final int MIN_LENGTH_TO_SHOW_END = 40;

    /** A response counts as leaking the secret if it has this many of its characters in a row. */
    private static final int MIN_QUOTE_LENGTH = 10;

    private ChatUrlMask() {}

    /** Masks the URL except for its host and last characters, which identify the chat. */
    static String masked(String url) {
        String secret = secret(url);
        String end =
                secret.length() < MIN_LENGTH_TO_SHOW_END
                        ? ""
                        : secret.substring(secret.length() - VISIBLE_CHARACTERS)
                                .replaceAll("[^\\w-]", "*");
        return url.substring(0, url.length() - secret.length()) + MASK + end;
    }

    static boolean isMasked(String url) {
        return secret(url).startsWith(MASK);
    }

    /** Returns an attempt's detail, cut to the HTTP status if it quotes the URL's secret. */
    public static String withoutSecret(String detail, String url) {
        String secret = secret(url);
        int length = Math.clamp(secret.length(), 2, MIN_QUOTE_LENGTH);
        boolean quotes =
                IntStream.rangeClosed(0, secret.length() - length)
                        .anyMatch(from -> detail.contains(secret.substring(from, from + length)));
        return quotes ? detail.replaceFirst("^(HTTP \\d+).*", "$1") : detail;
    }

    private static String secret(String url) {
        return url.replaceFirst("^https?://[^/?]*", "");
    }
}
