package com.rechain.dao.gateway.content.site;

import com.rechain.dao.gateway.request.http.LocalPage;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the page for a path that no service handles. Browsers get the web app's HTML document at
 * {@code /} and at every path that looks like one of its pages; the app shows "not found" itself.
 * Other clients get an error at those page paths.
 */
public final class GatewayPages {
    private static final String START = "/";
    private static final String HTML = "text/html";

    private final Map<String, LocalPage> pagesOutsideApp;
    private final WebApp app;

    /**
     * @param pagesOutsideApp pages outside the web app, such as the API description, by path
     */
    public GatewayPages(Map<String, LocalPage> pagesOutsideApp, WebApp app) {
        this.pagesOutsideApp = Map.copyOf(pagesOutsideApp);
        this.app = app;
    }

    public @Nullable LocalPage find(HttpServerRequest request) {
        String path = request.path();
        boolean isRead = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return find(path, isRead && accept != null && accept.contains(HTML));
    }

    @Nullable LocalPage find(String path, boolean isBrowser) {
        LocalPage page = pagesOutsideApp.get(path);
        if (page != null && !(isBrowser && path.equals(START))) {
            return page;
        }
        LocalPage file = app.file(path);
        return file == null && isBrowser && isAppPage(path) ? app.document() : file;
    }

    /**
     * The metrics label for {@code request}; null if there is no page. All pages of the app share
     * one label, and so do its files, whose names change with each version.
     */
    public @Nullable String template(HttpServerRequest request) {
        LocalPage page = find(request);
        if (page == null) {
            return null;
        }
        if (page == app.document()) {
            return START;
        }
        return pagesOutsideApp.containsKey(request.path()) ? request.path() : "/assets/**";
    }

    /** Whether the path can be a page of the app. The edge proxy uses the same rule. */
    private static boolean isAppPage(String path) {
        return path.lastIndexOf('.') < path.lastIndexOf('/') && !path.startsWith("/api/");
    }
}
