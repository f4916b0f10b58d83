package com.rechain.dao.platform.cache;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.cache.local.CacheStatistics;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.internal.InternalSecret;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.runtime.InternalConfig;
import io.quarkus.vertx.http.ManagementInterface;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Lets operators list, purge and warm caches over the management port. Requires the internal
 * secret. A purge reaches all instances. Every purge and warm-up is written to the audit log.
 */
@ApplicationScoped
public class CacheAdminRoutes {
    private static final Logger AUDIT = Logger.getLogger("com.rechain.dao.audit");
    private static final int HOT_KEYS_SHOWN = 10;
    private static final String PATH = "/q/caches";

    private final CacheRegistry caches;
    private final CacheWarmer warmer;
    private final InternalConfig config;
    private final ObjectMapper json;
    private final String service;

    CacheAdminRoutes(
            CacheRegistry caches,
            CacheWarmer warmer,
            InternalConfig config,
            ObjectMapper json,
            @ConfigProperty(name = "quarkus.application.name") String service) {
        this.caches = caches;
        this.warmer = warmer;
        this.config = config;
        this.json = json;
        this.service = service;
    }

    /** The caches of one process. */
    record Listing(String service, List<CacheStatistics> caches) {}

    /** The scope of a purge: everything, a tag or a key. */
    record Purged(String cache, String what) {}

    /** Confirms that loading has begun. */
    record Warming(String cache, int keys) {}

    void routes(@Observes ManagementInterface management) {
        var router = management.router();
        router.get(PATH).blockingHandler(context -> admit(context, () -> list(context)), false);
        router.post(PATH + "/:name/purge")
                .blockingHandler(
                        context -> admit(context, () -> withCache(context, this::purge)), false);
        router.post(PATH + "/:name/warm")
                .blockingHandler(
                        context -> admit(context, () -> withCache(context, this::warm)), false);
    }

    private void admit(RoutingContext context, Runnable operation) {
        if (InternalSecret.matches(
                config, context.request().getHeader(InternalOnly.SECRET_HEADER))) {
            operation.run();
        } else {
            refuse(
                    context,
                    PlatformProblem.UNAUTHENTICATED.with(
                            "The internal secret is missing or wrong."));
        }
    }

    private void list(RoutingContext context) {
        List<CacheStatistics> statistics =
                caches.all().stream()
                        .map(cache -> cache.statistics(warmer.hottest(cache, HOT_KEYS_SHOWN)))
                        .toList();
        answer(context, 200, new Listing(service, statistics));
    }

    private void withCache(
            RoutingContext context, BiConsumer<RoutingContext, TieredCache<?, ?>> operation) {
        TieredCache<?, ?> cache = caches.find(context.pathParam("name")).orElse(null);
        if (cache == null) {
            refuse(
                    context,
                    PlatformProblem.NOT_FOUND.with("This service has no cache with that name."));
        } else {
            operation.accept(context, cache);
        }
    }

    private void purge(RoutingContext context, TieredCache<?, ?> cache) {
        Optional<String> tag = Optional.ofNullable(context.queryParams().get("tag"));
        Optional<String> key = Optional.ofNullable(context.queryParams().get("key"));
        String name = cache.spec().name();
        if (tag.isPresent() && key.isPresent()) {
            refuse(context, malformed("tag", "Name a tag or a key, not both."));
        } else if (tag.isPresent()) {
            purge(context, cache, "tag", tag.get());
        } else if (key.isPresent()) {
            purgeKey(context, cache, key.get());
        } else {
            audit(context, "purges", name, "all");
            caches.flush(name);
            answer(context, 200, new Purged(name, "all"));
        }
    }

    private void purge(RoutingContext context, TieredCache<?, ?> cache, String kind, String tag) {
        if (!tag.matches("[!-+\\--~]{1,200}")) {
            refuse(context, malformed(kind, "A tag must not contain spaces or commas."));
            return;
        }
        String name = cache.spec().name();
        audit(context, "purges", name, tag);
        caches.purge(tag);
        answer(context, 200, new Purged(name, tag));
    }

    /** Purges a key by its first tag, so other entries with that tag are purged too. */
    private void purgeKey(RoutingContext context, TieredCache<?, ?> cache, String key) {
        String firstTag;
        try {
            firstTag = cache.tagsOf(key).getFirst();
        } catch (RuntimeException _) {
            String meaning = cache.spec().keys().meaning();
            refuse(context, malformed("key", "A key of this cache must be " + meaning + "."));
            return;
        }
        purge(context, cache, "key", firstTag);
    }

    private void warm(RoutingContext context, TieredCache<?, ?> cache) {
        int keys = warmer.hottest(cache, cache.spec().warmed()).size();
        audit(context, "warms", cache.spec().name(), keys + " keys");
        warmer.warmLater(cache);
        answer(context, 202, new Warming(cache.spec().name(), keys));
    }

    private static void audit(RoutingContext context, String does, String cache, String what) {
        AUDIT.infof(
                "An operator at %s %s the cache %s: %s",
                context.request().remoteAddress().hostAddress(), does, cache, what);
    }

    private static Problem malformed(String parameter, String message) {
        return PlatformProblem.MALFORMED_REQUEST.with(message).because(parameter, "form", message);
    }

    private static void refuse(RoutingContext context, Problem problem) {
        context.response()
                .setStatusCode(problem.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, Problem.MEDIA_TYPE)
                .end(Buffer.buffer(problem.toJson()));
    }

    private void answer(RoutingContext context, int status, Object body) {
        context.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(UncheckedJson.text(json, body));
    }
}
