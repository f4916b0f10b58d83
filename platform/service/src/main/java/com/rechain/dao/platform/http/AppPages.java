package com.rechain.dao.platform.http;

import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Helps routes that browsers open directly, such as links in mails, to reach the web app. */
public final class AppPages {
    private AppPages() {}

    /** Whether the request accepts HTML, and so comes from a browser. */
    public static boolean isWantedBy(HttpServerRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept != null && accept.contains(MediaType.TEXT_HTML);
    }

    /** A redirect to the app's {@code page}, with a link's {@code secret} appended. */
    public static Response redirect(String page, String secret) {
        return Response.status(Response.Status.SEE_OTHER)
                .header(
                        HttpHeaders.LOCATION,
                        page + URLEncoder.encode(secret, StandardCharsets.UTF_8))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header("Referrer-Policy", "no-referrer")
                .build();
    }

    /** Gives {@code response} the JSON media type if it has none, whatever the client accepts. */
    public static Response asJson(Response response) {
        return response.getMediaType() == null
                ? Response.fromResponse(response).type(MediaType.APPLICATION_JSON).build()
                : response;
    }

    /** The language that the sender of a form prefers; null if it names none. */
    public static @Nullable String language(HttpHeaders headers) {
        return headers.getAcceptableLanguages().stream()
                .map(Locale::getLanguage)
                .filter(code -> code.matches("[a-z]{2,3}"))
                .findFirst()
                .orElse(null);
    }
}
