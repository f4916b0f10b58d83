package com.rechain.dao.gateway.content.site;

import com.rechain.dao.gateway.content.site.brand.SiteFiles;
import com.rechain.dao.gateway.request.http.LocalPage;
import io.vertx.core.http.HttpHeaders;
import java.util.Map;

/**
 * Lets the web app run inside the Safe multisig wallet: Safe's site at {@code origin} may read the
 * manifest and show the app in a frame.
 */
public record SafeWalletEmbedding(String origin) {
    /** Safe appends this path to the URL of the page that it opens. */
    static final String MANIFEST = "/manifest.json";

    public SafeWalletEmbedding {
        if (!origin.matches("(https://[a-z0-9.-]+|http://(localhost|127\\.0\\.0\\.1))(:\\d+)?")) {
            throw new IllegalArgumentException(
                    "dao.gateway.safe-app.origin: \"%s\" must be one origin without a path, such as https://app.safe.global"
                            .formatted(origin));
        }
    }

    /** A copy of the app's files whose document names the origin to accept messages from. */
    Map<String, byte[]> addTo(Map<String, byte[]> contents) {
        SiteFiles files = new SiteFiles(contents);
        String tag =
                "  <meta id=\"safe-origin\" name=\"safe-origin\" content=\"%s\">\n"
                        .formatted(origin);
        files.change(WebApp.DOCUMENT, page -> page.replace("</head>", tag + "</head>"));
        // Browsers cache the document and its policy until the service worker changes.
        files.change(WebApp.WORKER, code -> code + "\n// " + origin);
        return files.all();
    }

    LocalPage withCors(LocalPage manifest) {
        return call -> {
            call.response().headers().set(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
            manifest.respond(call);
        };
    }
}
