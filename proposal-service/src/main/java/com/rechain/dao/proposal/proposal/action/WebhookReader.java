package com.rechain.dao.proposal.proposal.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.background.webhook.WebhookUrl;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the URL and the headers of a webhook action that an author wrote, and refuses invalid ones.
 * Both are public, like the whole proposal.
 */
final class WebhookReader {
    private static final int MAX_HEADERS = 10;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]{1,100}");
    private static final Pattern VALUE = Pattern.compile("[\\x20-\\x7e]{1,1000}");
    private static final Set<String> SET_BY_PLATFORM =
            Set.of(
                    "host",
                    "connection",
                    "content-length",
                    "content-type",
                    "expect",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    "user-agent",
                    "keep-alive");
    // Proposals are public, so these headers could not stay secret.
    private static final Set<String> SECRET =
            Set.of("authorization", "cookie", "proxy-authorization");

    private final JsonFields fields;
    private final Predicate<String> allowsPlainHttp;
    private final boolean webhooksAllowed;

    WebhookReader(JsonFields fields, Predicate<String> allowsPlainHttp, boolean webhooksAllowed) {
        this.fields = fields;
        this.allowsPlainHttp = allowsPlainHttp;
        this.webhooksAllowed = webhooksAllowed;
    }

    @Nullable Action read() {
        String url = fields.text("url", WebhookUrl.MAX_LENGTH);
        Map<String, String> headers = headers(fields.find("headers"));
        if (!webhooksAllowed) {
            fields.refuse(
                    "kind",
                    "webhooks-off",
                    "Webhooks are turned off on this platform. Remove the action.");
        }
        if (url == null) {
            return null;
        }
        WebhookUrl.check("url", url, allowsPlainHttp)
                .ifPresent(error -> fields.refuse("url", error.rule(), error.message()));
        return new Action.Webhook(url, headers);
    }

    private Map<String, String> headers(@Nullable JsonNode given) {
        if (given == null) {
            return Map.of();
        }
        if (!(given instanceof ObjectNode object) || object.size() > MAX_HEADERS) {
            fields.refuse(
                    "headers",
                    "count",
                    "It must be an object with at most " + MAX_HEADERS + " headers.");
            return Map.of();
        }
        Map<String, String> headers = new TreeMap<>();
        for (Map.Entry<String, JsonNode> header : object.properties()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            String value = header.getValue().textValue();
            if (!NAME.matcher(name).matches() || value == null || !VALUE.matcher(value).matches()) {
                fields.refuse(
                        "headers",
                        "form",
                        "Each header needs a valid name of at most 100 characters, and a value of 1 to 1,000 printable ASCII characters.");
            } else if (SET_BY_PLATFORM.contains(name) || name.startsWith("dao-")) {
                fields.refuse(
                        "headers",
                        "reserved",
                        "The platform sets the header " + name + " itself. Leave it out.");
            } else if (SECRET.contains(name)) {
                fields.refuse(
                        "headers",
                        "public",
                        "Proposals are public, so the header "
                                + name
                                + " could not stay secret. Leave it out.");
            } else if (headers.put(name, value) != null) {
                fields.refuse("headers", "distinct", "The header " + name + " is given twice.");
            }
        }
        return headers;
    }
}
