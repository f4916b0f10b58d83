package com.rechain.dao.notification.webhook;

import java.util.stream.IntStream;

/** Keeps the secret part of a chat's address, its path and query, out of responses. */
public final class ChatAddress {
    private static final String MASK = "/***";
    private static final int SHOWN = 4;

    /** A shorter secret is masked completely. */
    private static final int LONG_SECRET = 40;

    /** A response that has so many consecutive characters of the secret quotes it. */
    private static final int QUOTE = 10;

    private ChatAddress() {}

    /** The host and the last characters, by which admins tell two chats apart. */
    static String masked(String url) {
        String secret = secret(url);
        String end =
                secret.length() < LONG_SECRET
                        ? ""
                        : secret.substring(secret.length() - SHOWN).replaceAll("[^\\w-]", "*");
        return url.substring(0, url.length() - secret.length()) + MASK + end;
    }

    static boolean isMasked(String url) {
        return secret(url).startsWith(MASK);
    }

    /** The detail of an attempt; only its status if the response quotes the address. */
    public static String withoutSecret(String detail, String url) {
        String secret = secret(url);
        int length = Math.clamp(secret.length(), 2, QUOTE);
        boolean quotes =
                IntStream.rangeClosed(0, secret.length() - length)
                        .anyMatch(from -> detail.contains(secret.substring(from, from + length)));
        return quotes ? detail.replaceFirst("^(HTTP \\d+).*", "$1") : detail;
    }

    private static String secret(String url) {
        return url.replaceFirst("^https?://[^/?]*", "");
    }
}
