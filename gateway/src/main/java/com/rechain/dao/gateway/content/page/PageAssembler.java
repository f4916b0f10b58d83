package com.rechain.dao.gateway.content.page;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.content.cache.CacheConfig;
import com.rechain.dao.gateway.content.page.memory.PageInvalidations;
import com.rechain.dao.gateway.content.page.memory.PagePartCache;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.RouteTable;
import com.rechain.dao.platform.security.VerifiedToken;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /api/v1/pages}: combines the service responses that one page of the web app needs
 * into one JSON response. Shared by all event loops; never blocks.
 */
public final class PageAssembler {
    private static final Logger LOG = Logger.getLogger(PageAssembler.class);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern ID_OR_SLUG = Pattern.compile("[a-z0-9-]{1,100}");

    /** The accepted query parameters, including ignored tracking and cache-busting ones. */
    private static final Pattern PARAMETER =
            Pattern.compile("|unread=(true|false)|(_[^=]*|utm_[^=]+|[a-z]+clid)(=.*)?");

    private final RouteTable routes;
    private final boolean cacheEnabled;
    private final PagePartCache<PagePart> memory;
    private final Counter partsFromCache;
    private final Counter partsFromService;

    /** Aborts a page whose caller has already been sent an error. */
    static final class AlreadyAnsweredException extends RuntimeException {
        AlreadyAnsweredException() {
            super("The caller has a response", null, false, false);
        }
    }

    public PageAssembler(
            RouteTable routes,
            PageInvalidations changes,
            CacheConfig config,
            MeterRegistry registry) {
        this.routes = routes;
        cacheEnabled = config.enabled();
        memory = new PagePartCache<>(changes, config.pagesSize().asLongValue(), PagePart::bytes);
        partsFromCache = registry.counter("dao.gateway.page.parts", "from", "memory");
        partsFromService = registry.counter("dao.gateway.page.parts", "from", "service");
        Gauge.builder("dao.gateway.page.bytes", memory, PagePartCache::bytes).register(registry);
        Gauge.builder("dao.gateway.page.lease", changes, known -> known.hasValidLeases() ? 1 : 0)
                .strongReference(true)
                .register(registry);
        FunctionCounter.builder("dao.announcements.gaps", changes, PageInvalidations::gaps)
                .register(registry);
    }

    public static boolean isPage(Route route) {
        return route.template().startsWith(PublicRoutes.PAGES);
    }

    /**
     * @param token the access token; null if the caller is not signed in
     */
    public void respond(
            Call call, Route route, @Nullable VerifiedToken token, Forwarder forwarder) {
        if (token == null) {
            GatewayResponses.sendProblem(
                    call,
                    GatewayProblem.UNAUTHENTICATED.with("Sign in and send the access token."));
            return;
        }
        List<String> query =
                List.of(Objects.requireNonNullElse(call.request().query(), "").split("&", -1));
        if (call.hasBody() || !query.stream().allMatch(PARAMETER.asMatchPredicate())) {
            GatewayResponses.sendProblem(
                    call,
                    GatewayProblem.MALFORMED_REQUEST.with(
                            "A page takes no body, and only the parameter unread: true or false."));
            return;
        }
        PageRequest page = new PageRequest(this, call, forwarder, token);
        Future<?> unread =
                query.contains("unread=true")
                        ? page.addOptional(PagePartKind.UNREAD, "")
                        : Future.succeededFuture();
        Future.all(loadParts(call, route, page).compose(_ -> AuthorProfiles.addTo(page)), unread)
                .onSuccess(_ -> send(call, page))
                .onFailure(cause -> fail(call, cause));
    }

    private static Future<?> loadParts(Call call, Route route, PageRequest page) {
        String path = call.request().path();
        String key = path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
        return switch (route.template().substring(PublicRoutes.PAGES.length())) {
            case "start" -> PageContents.loadStartPage(page);
            case "spaces/*" ->
                    ID_OR_SLUG.matcher(key).matches()
                            ? PageContents.loadSpacePage(page, key)
                            : notFound(call, "space");
            default ->
                    isId(key)
                            ? PageContents.loadProposalPage(page, key)
                            : notFound(call, "proposal");
        };
    }

    private static Future<?> notFound(Call call, String what) {
        GatewayResponses.sendProblem(
                call,
                GatewayProblem.NOT_FOUND.with(
                        "There is no such %s, or you may not see it.".formatted(what)));
        return Future.failedFuture(new AlreadyAnsweredException());
    }

    private static void send(Call call, PageRequest page) {
        if (!call.end().isReached()) {
            call.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                    .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-cache");
            GatewayResponses.send(call, 200, page.body().json());
        }
    }

    private static void fail(Call call, Throwable cause) {
        if (!(cause instanceof AlreadyAnsweredException)) {
            LOG.error("Failed to put a page together", cause);
            GatewayResponses.sendProblem(
                    call, GatewayProblem.BAD_GATEWAY.with("The page could not be put together."));
        }
    }

    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    Route routeOf(String address) {
        return Objects.requireNonNull(routes.find(address), address);
    }

    boolean isCacheEnabled() {
        return cacheEnabled;
    }

    PagePartCache<PagePart> partCache() {
        return memory;
    }

    void countCacheHit() {
        partsFromCache.increment();
    }

    void countFetched() {
        partsFromService.increment();
    }
}
