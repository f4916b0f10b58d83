package com.rechain.dao.gateway.runtime.process;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.content.cache.MicroCache;
import com.rechain.dao.gateway.content.cache.metric.CacheStatistics;
import com.rechain.dao.gateway.runtime.server.Gateway;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.request.TraceContext;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Shows and purges the gateway's response cache on the management port, with the same routes as the
 * services: {@code GET /q/caches} and {@code POST /q/caches/answers/purge}. With {@code ?tag=…}
 * only responses with one of the tags are purged. Both need the internal secret.
 */
@ApplicationScoped
public class CacheOperations {
    private static final String SECRET_HEADER = "Dao-Internal-Secret";
    private static final String NAME = "answers";
    private static final Logger AUDIT = Logger.getLogger("com.rechain.dao.audit");

    private final Gateway gateway;
    private final Optional<String> secret;

    CacheOperations(
            Gateway gateway,
            @ConfigProperty(name = "dao.internal.secret") Optional<String> secret) {
        this.gateway = gateway;
        this.secret = secret.filter(text -> !text.isBlank());
    }

    void register(@Observes Router router) {
        router.get("/q/caches").handler(context -> withSecret(context, this::show));
        router.post("/q/caches/:name/purge").handler(context -> withSecret(context, this::purge));
    }

    private void show(RoutingContext context) {
        CacheStatistics statistics = gateway.cache().statistics();
        CacheStatistics.Reads reads = statistics.reads();
        JsonObject cache =
                new JsonObject()
                        .put("name", NAME)
                        .put(
                                "size",
                                new JsonObject()
                                        .put("entries", statistics.entries())
                                        .put("bytes", statistics.bytes())
                                        .put("evictions", reads.evictions()))
                        .put(
                                "reads",
                                new JsonObject()
                                        .put("hits", reads.hits())
                                        .put("misses", reads.misses())
                                        .put("loads", reads.loads())
                                        .put("meanLoadMillis", reads.meanLoadMillis())
                                        .put("hitRatio", reads.hitRatio()))
                        .put("purges", statistics.purges())
                        .put("hearsPurges", statistics.receivesPurges());
        respond(
                context,
                new JsonObject()
                        .put("service", "gateway")
                        .put("caches", new JsonArray().add(cache)));
    }

    private void purge(RoutingContext context) {
        MicroCache cache = gateway.cache();
        List<String> tags = context.queryParam("tag");
        if (!NAME.equals(context.pathParam("name"))) {
            refuse(
                    context,
                    GatewayProblem.NOT_FOUND.with("The gateway has one cache: " + NAME + "."));
        } else if (tags.stream().anyMatch(String::isBlank)) {
            refuse(
                    context,
                    GatewayProblem.MALFORMED_REQUEST.with(
                            "`tag`: empty. Name a tag, or leave it out to purge everything."));
        } else {
            AUDIT.infof(
                    "An operator purges the cache %s: %s",
                    NAME, tags.isEmpty() ? "everything" : tags.size() + " tag(s)");
            if (tags.isEmpty()) {
                cache.purgeAll();
                gateway.changes().invalidateAll();
            } else {
                cache.purge(tags);
                tags.forEach(gateway.changes()::invalidate);
            }
            String purged = tags.isEmpty() ? "all" : String.join(",", tags);
            respond(context, new JsonObject().put("cache", NAME).put("what", purged));
        }
    }

    private static void respond(RoutingContext context, JsonObject body) {
        context.response()
                .putHeader("Content-Type", "application/json")
                .putHeader("Cache-Control", "no-store")
                .end(body.encode());
    }

    private void withSecret(RoutingContext context, Consumer<RoutingContext> action) {
        String offered = context.request().getHeader(SECRET_HEADER);
        // Compared in constant time, so that the duration reveals nothing about the secret.
        if (offered == null
                || secret.isEmpty()
                || !MessageDigest.isEqual(bytes(secret.orElseThrow()), bytes(offered))) {
            refuse(
                    context,
                    GatewayProblem.UNAUTHENTICATED.with(
                            "The internal secret is missing or wrong."));
        } else {
            action.accept(context);
        }
    }

    private static void refuse(RoutingContext context, Problem problem) {
        context.response()
                .setStatusCode(problem.status())
                .putHeader("Content-Type", Problem.MEDIA_TYPE)
                .putHeader("Cache-Control", "no-store")
                .end(Buffer.buffer(problem.inTrace(TraceContext.start().traceId()).toJson()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
