package com.rechain.dao.gateway.content.page;

import com.rechain.dao.gateway.content.page.PagePartFetch.Fetched;
import com.rechain.dao.gateway.content.page.memory.PagePartCache;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import com.rechain.dao.platform.security.AccessScope;
import com.rechain.dao.platform.security.VerifiedToken;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the parts (service responses) of one web app page for one caller, from the cache or from
 * the services. Used on the event loop of its call.
 */
final class PageRequest {
    private final PageAssembler pages;
    private final Call call;
    private final Forwarder forwarder;
    private final UUID userId;
    private final boolean usesCache;
    private final String freshnessTokens;
    private final PageBody body = new PageBody();
    private final Set<String> authors = new LinkedHashSet<>();
    private @Nullable String memberOf;

    PageRequest(PageAssembler pages, Call call, Forwarder forwarder, VerifiedToken token) {
        this.pages = pages;
        this.call = call;
        this.forwarder = forwarder;
        userId = token.userId();
        // API tokens and mailed links bypass the cache: the services decide what they may read.
        usesCache = pages.isCacheEnabled() && token.scope() == AccessScope.ALL;
        freshnessTokens =
                String.join(",", call.request().headers().getAll(PagePartFetch.FRESHNESS));
    }

    PageBody body() {
        return body;
    }

    /** The ids of the authors named by the parts added so far. */
    List<String> authors() {
        return List.copyOf(authors);
    }

    /** Adds a required part. If it fails, the caller has already been sent the error. */
    Future<PagePart> main(PagePartKind kind, String key) {
        return add(kind, key, true).compose(PageRequest::orAbort);
    }

    /** Adds an optional part; the result is empty if the part is missing. */
    Future<Optional<PagePart>> addOptional(PagePartKind kind, String key) {
        return add(kind, key, false);
    }

    /** The id of the space whose members share this part, if the part is cached; else null. */
    @Nullable String knownSpace(PagePartKind kind, String key) {
        return pages.partCache().spaceOf(kind.uri(key));
    }

    /** The cached part; null if it must be fetched from the service. */
    @Nullable PagePart findCached(String address, Service service) {
        PagePart part =
                usesCache && !freshnessTokens.contains(service.label())
                        ? pages.partCache()
                                .find(address, new PagePartCache.Reader(userId, memberOf))
                        : null;
        if (part != null) {
            pages.countCacheHit();
        }
        return part;
    }

    /** Fetches a part from its service, and calls {@code keep} if the part is cacheable. */
    Future<Optional<PagePart>> fetch(
            PagePartKind kind,
            String key,
            boolean isRequired,
            BiConsumer<PagePart, PagePartCache.Source> keep) {
        if (call.end().isReached()) {
            return Future.succeededFuture(Optional.empty());
        }
        String address = kind.uri(key);
        // Every page needs these two parts before it can use the cache, so they get top priority:
        // if they were dropped under load, every later page would fetch them again.
        boolean neededForCaching =
                kind == PagePartKind.PEOPLE || (kind == PagePartKind.OVERVIEW && !isRequired);
        Route usual = pages.routeOf(address);
        Route route = neededForCaching ? usual.with(Priority.VOTE) : usual;
        long askedAt = pages.partCache().now();
        pages.countFetched();
        Future<Optional<Fetched>> response =
                new PagePartFetch(call, kind, address, isRequired).start(forwarder, route);
        return response.map(fetched -> {
            PagePartCacheRules mark = fetched.map(Fetched::mark).orElse(null);
            if (mark != null && usesCache) {
                PagePartCache.Source source =
                        new PagePartCache.Source(route.service(), askedAt, mark);
                keep.accept(fetched.orElseThrow().part(), source);
            }
            return fetched.map(Fetched::part);
        });
    }

    void cachePart(String address, PagePart part, PagePartCache.Source source) {
        pages.partCache().put(address, userId, part, source);
    }

    private Future<Optional<PagePart>> add(PagePartKind kind, String key, boolean isRequired) {
        String address = kind.uri(key);
        PagePart known = findCached(address, pages.routeOf(address).service());
        Future<Optional<PagePart>> found =
                known == null
                        ? fetch(
                                kind,
                                key,
                                isRequired,
                                (part, source) -> cachePart(kind, key, part, source))
                        : Future.succeededFuture(Optional.of(known));
        return found.map(part -> {
            part.ifPresentOrElse(one -> addToBody(kind, one), () -> body.addMissing(kind));
            return part;
        });
    }

    private void addToBody(PagePartKind kind, PagePart part) {
        body.add(kind, part.json());
        authors.addAll(part.authorIds());
        if (kind == PagePartKind.OVERVIEW && showsMembership(part)) {
            memberOf = part.facts().getFirst();
        }
    }

    /**
     * Caches a part. An overview is cached only for members: other users lose access when the space
     * becomes private, and that change does not wait for the gateways to acknowledge it.
     */
    private void cachePart(
            PagePartKind kind, String key, PagePart part, PagePartCache.Source source) {
        if (kind != PagePartKind.OVERVIEW) {
            cachePart(kind.uri(key), part, source);
        } else if (showsMembership(part)
                && source.cacheRules().readers().equals(PagePartCacheRules.CALLER)) {
            cachePart(kind.uri(part.facts().get(0)), part, source);
            cachePart(kind.uri(part.facts().get(1)), part, source);
        }
    }

    private static boolean showsMembership(PagePart overview) {
        return !overview.facts().get(2).isEmpty();
    }

    private static Future<PagePart> orAbort(Optional<PagePart> part) {
        return part.map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(new PageAssembler.AlreadyAnsweredException()));
    }
}
