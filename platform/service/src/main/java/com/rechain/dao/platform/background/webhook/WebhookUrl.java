package com.rechain.dao.platform.background.webhook;

import com.rechain.dao.platform.problem.FieldError;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules for the URL of a webhook. Its host is looked up only when the webhook is sent. */
public final class WebhookUrl {
    /** The most characters that a URL may have. */
    public static final int MAX_LENGTH = 2_000;

    private static final int HIGHEST_PORT = 65_535;

    private WebhookUrl() {}

    /**
     * The rule that {@code url}, the value of {@code field}, breaks; empty if it is valid.
     *
     * @param allowsHttp tests whether a host may be reached without TLS
     */
    public static Optional<FieldError> check(
            String field, String url, Predicate<String> allowsHttp) {
        try {
            URI uri = new URI(url);
            String host = uri.getHost();
            if (host == null || uri.getUserInfo() != null || uri.getFragment() != null) {
                return refuse(
                        field,
                        "url",
                        "It must have a host, and must not have a user or a fragment.");
            }
            if (!"https".equals(uri.getScheme())
                    && !("http".equals(uri.getScheme()) && allowsHttp.test(host))) {
                return refuse(field, "https", "It must begin with https://.");
            }
            return uri.getPort() == 0 || uri.getPort() > HIGHEST_PORT
                    ? refuse(field, "url", "The port must be from 1 to 65535.")
                    : Optional.empty();
        } catch (URISyntaxException _) {
            return refuse(field, "url", "It must be a URL such as https://example.org/hook.");
        }
    }

    private static Optional<FieldError> refuse(String field, String rule, String message) {
        return Optional.of(new FieldError(field, rule, message));
    }
}
