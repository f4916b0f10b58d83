package com.rechain.dao.gateway.content.site;

import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.http.header.AcceptedCodings;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.request.IfNoneMatch;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A file of the web app, served in the best content encoding that the browser accepts. */
final class WebFile implements LocalPage {
    private static final CharSequence CONTENT_POLICY =
            HttpHeaders.createOptimized("Content-Security-Policy");
    private static final CharSequence OPENER_POLICY =
            HttpHeaders.createOptimized("Cross-Origin-Opener-Policy");

    /**
     * Keeps user-written text from running as a script or imitating the page. {@code blob:} allows
     * previews of pictures not yet uploaded. The edge proxy has the same policy.
     */
    private static final String POLICY =
            "default-src 'self'; img-src 'self' blob:; object-src 'none'; base-uri 'none';"
                    + " form-action 'self'; frame-ancestors 'none'";

    /** The policy for SVG files, which could run scripts when opened directly. */
    private static final String SVG_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox";

    private static final String FOR_A_YEAR = "public, max-age=31536000, immutable";
    private static final Map<String, String> TYPES =
            Map.of(
                    "css", "text/css; charset=utf-8",
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "md", "text/markdown; charset=utf-8",
                    "png", "image/png",
                    "svg", "image/svg+xml",
                    "txt", "text/plain; charset=utf-8",
                    "woff2", "font/woff2",
                    "webmanifest", "application/manifest+json");

    private final String type;
    private final boolean isDocument;
    private final boolean isDownload;
    private final String caching;
    private final String policy;
    private final Variant plain;
    private final @Nullable Variant brotli;
    private final @Nullable Variant gzip;

    /**
     * @param extraPolicy extra directives for the content security policy; usually empty
     */
    WebFile(
            String path,
            byte[] content,
            byte @Nullable [] brotli,
            byte @Nullable [] gzip,
            String extraPolicy) {
        String extension = path.substring(path.lastIndexOf('.') + 1);
        this.type = TYPES.getOrDefault(extension, "application/octet-stream");
        this.isDocument = extension.equals("html");
        this.isDownload = path.startsWith("/downloads/");
        // The name of an asset changes with its content.
        this.caching = path.startsWith("/assets/") ? FOR_A_YEAR : "no-cache";
        this.policy = extension.equals("svg") ? SVG_POLICY : POLICY + extraPolicy;
        this.plain = new Variant(null, content);
        this.brotli = brotli == null ? null : new Variant("br", brotli);
        this.gzip = gzip == null ? null : new Variant("gzip", gzip);
    }

    private WebFile(WebFile file, String policy) {
        this.type = file.type;
        this.isDocument = file.isDocument;
        this.isDownload = file.isDownload;
        this.caching = file.caching;
        this.policy = policy;
        this.plain = file.plain;
        this.brotli = file.brotli;
        this.gzip = file.gzip;
    }

    /**
     * The same file, which {@code origin} may frame. This policy takes precedence over {@code
     * X-Frame-Options}.
     */
    WebFile framedBy(String origin) {
        return new WebFile(
                this, policy.replace("frame-ancestors 'none'", "frame-ancestors " + origin));
    }

    @Override
    public void respond(Call call) {
        Variant variant = variant(call.request().getHeader(HttpHeaders.ACCEPT_ENCODING));
        MultiMap headers = call.response().headers();
        headers.set(HttpHeaders.ETAG, variant.tag());
        headers.set(HttpHeaders.CACHE_CONTROL, caching);
        // Documents vary by Accept, because API clients get another response at their paths.
        headers.set(HttpHeaders.VARY, isDocument ? "Accept, Accept-Encoding" : "Accept-Encoding");
        headers.set(CONTENT_POLICY, policy);
        if (isDocument) {
            headers.set(OPENER_POLICY, "same-origin");
        }
        if (IfNoneMatch.matches(
                call.request().getHeader(HttpHeaders.IF_NONE_MATCH), variant.tag())) {
            GatewayResponses.send(call, 304, new byte[0]);
            return;
        }
        headers.set(HttpHeaders.CONTENT_TYPE, type);
        if (isDownload) {
            headers.set(HttpHeaders.CONTENT_DISPOSITION, "attachment");
        }
        if (variant.coding() != null) {
            headers.set(HttpHeaders.CONTENT_ENCODING, variant.coding());
        }
        GatewayResponses.send(call, 200, variant.content());
    }

    /** The smallest variant that {@code accepted} allows. */
    Variant variant(@Nullable String accepted) {
        int codings = AcceptedCodings.variant(accepted);
        if (brotli != null && AcceptedCodings.allowBrotli(codings)) {
            return brotli;
        }
        return gzip != null && AcceptedCodings.allowGzip(codings) ? gzip : plain;
    }

    /** The file in one content encoding. Each has its own ETag, because its bytes differ. */
    record Variant(@Nullable String coding, byte[] content, String tag) {
        Variant(@Nullable String coding, byte[] content) {
            this(coding, content, Etags.of(content));
        }
    }
}
