package com.rechain.dao.gateway.content.page;

import com.rechain.dao.gateway.content.page.PartFetch.Fetched;
import com.rechain.dao.gateway.content.page.memory.PartMemory;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.PartMark;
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
    private final Pages pages;
    private final Call call;
    private final Forwarder forwarder;
    private final UUID userId;
    private final boolean usesCache;
    private final String freshnessTokens;
    private final PageBody body = new PageBody();
    private final Set<String> authors = new LinkedHashSet<>();
    private @Nullable String memberOf;

    PageRequest(Pages pages, Call call, Forwarder forwarder, VerifiedToken token) {
        this.pages = pages;
        this.call = call;
        this.forwarder = forwarder;
        userId = token.userId();
        // API tokens and mailed links bypass the cache: the services decide what they may read.
        usesCache = pages.isCacheEnabled() && token.scope() == AccessScope.ALL;
        freshnessTokens = String.join(",", call.request().headers().getAll(PartFetch.FRESHNESS));
    }

    PageBody body() {
        return body;
    }

    /** The ids of the authors named by the parts added so far. */
    List<String> authors() {
        return List.copyOf(authors);
    }

    /** Adds a required part. If it fails, the caller has already been sent the error. */
    Future<Part> main(PartKind kind, String key) {
        return add(kind, key, true).compose(PageRequest::orAbort);
    }

    /** Adds an optional part; the result is empty if the part is missing. */
    Future<Optional<Part>> addOptional(PartKind kind, String key) {
        return add(kind, key, false);
    }

    /** The id of the space whose members share this part, if the part is cached; else null. */
    @Nullable String knownSpace(PartKind kind, String key) {
        return pages.memory().spaceOf(kind.uri(key));
    }

    /** The cached part; null if it must be fetched from the service. */
    @Nullable Part findCached(String address, Service service) {
        Part part =
                usesCache && !freshnessTokens.contains(service.label())
                        ? pages.memory().find(address, new PartMemory.Reader(userId, memberOf))
                        : null;
        if (part != null) {
            pages.countCacheHit();
        }
        return part;
    }

    /** Fetches a part from its service, and calls {@code keep} if the part is cacheable. */
    Future<Optional<Part>> fetch(
            PartKind kind,
            String key,
            boolean isRequired,
            BiConsumer<Part, PartMemory.Source> keep) {
        if (call.end().isReached()) {
            return Future.succeededFuture(Optional.empty());
        }
        String address = kind.uri(key);
        // Every page needs these two parts before it can use the cache, so they get top priority:
        // if they were dropped under load, every later page would fetch them again.
        boolean neededForCaching =
                kind == PartKind.PEOPLE || (kind == PartKind.OVERVIEW && !isRequired);
        Route usual = pages.routeOf(address);
        Route route = neededForCaching ? usual.with(Priority.VOTE) : usual;
        long askedAt = pages.memory().now();
        pages.countFetched();
        Future<Optional<Fetched>> response =
                new PartFetch(call, kind, address, isRequired).start(forwarder, route);
        return response.map(fetched -> {
            PartMark mark = fetched.map(Fetched::mark).orElse(null);
            if (mark != null && usesCache) {
                PartMemory.Source source = new PartMemory.Source(route.service(), askedAt, mark);
                keep.accept(fetched.orElseThrow().part(), source);
            }
            return fetched.map(Fetched::part);
        });
    }

    void keep(String address, Part part, PartMemory.Source source) {
        pages.memory().keep(address, userId, part, source);
    }

    private Future<Optional<Part>> add(PartKind kind, String key, boolean isRequired) {
        String address = kind.uri(key);
        Part known = findCached(address, pages.routeOf(address).service());
        Future<Optional<Part>> found =
                known == null
                        ? fetch(
                                kind,
                                key,
                                isRequired,
                                (part, source) -> keep(kind, key, part, source))
                        : Future.succeededFuture(Optional.of(known));
        return found.map(part -> {
            part.ifPresentOrElse(one -> addToBody(kind, one), () -> body.addMissing(kind));
            return part;
        });
    }

    private void addToBody(PartKind kind, Part part) {
        body.add(kind, part.json());
        authors.addAll(part.people());
        if (kind == PartKind.OVERVIEW && isOfAMember(part)) {
            memberOf = part.facts().getFirst();
        }
    }

    /**
     * Caches a part. An overview is cached only for members: other users lose access when the space
     * becomes private, and that change does not wait for the gateways to acknowledge it.
     */
    private void keep(PartKind kind, String key, Part part, PartMemory.Source source) {
        if (kind != PartKind.OVERVIEW) {
            keep(kind.uri(key), part, source);
        } else if (isOfAMember(part) && source.mark().readers().equals(PartMark.CALLER)) {
            keep(kind.uri(part.facts().get(0)), part, source);
            keep(kind.uri(part.facts().get(1)), part, source);
        }
    }

    private static boolean isOfAMember(Part overview) {
        return !overview.facts().get(2).isEmpty();
    }

    private static Future<Part> orAbort(Optional<Part> part) {
        return part.map(Future::succeededFuture)
                .orElseGet(() -> Future.failedFuture(new Pages.Answered()));
    }
}
