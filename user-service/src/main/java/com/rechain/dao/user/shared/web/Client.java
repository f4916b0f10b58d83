package com.rechain.dao.user.shared.web;

import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/**
 * The client that sent a request.
 *
 * @param address the IP address that the gateway saw, or the peer's if there is no gateway
 * @param userAgent the shortened {@code User-Agent} header; empty if there is none
 */
public record Client(String address, String userAgent) {
    private static final int MAX_USER_AGENT_LENGTH = 255;
    private static final int MAX_ADDRESS_LENGTH = 64;

    public static Client of(HttpServerRequest request) {
        String address =
                request.remoteAddress() == null ? "unknown" : request.remoteAddress().hostAddress();
        return new Client(
                printable(address, MAX_ADDRESS_LENGTH),
                printable(request.getHeader("User-Agent"), MAX_USER_AGENT_LENGTH));
    }

    private static String printable(@Nullable String text, int length) {
        if (text == null) {
            return "";
        }
        String ascii = text.replaceAll("[^\\x20-\\x7e]", "?");
        return ascii.length() <= length ? ascii : ascii.substring(0, length);
    }
}
