package com.rechain.dao.edge.distribution;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.services.cloudfront.AccessLevel;
import software.amazon.awscdk.services.cloudfront.AllowedMethods;
import software.amazon.awscdk.services.cloudfront.BehaviorOptions;
import software.amazon.awscdk.services.cloudfront.CachePolicy;
import software.amazon.awscdk.services.cloudfront.FunctionAssociation;
import software.amazon.awscdk.services.cloudfront.FunctionEventType;
import software.amazon.awscdk.services.cloudfront.ICachePolicy;
import software.amazon.awscdk.services.cloudfront.IFunction;
import software.amazon.awscdk.services.cloudfront.IOrigin;
import software.amazon.awscdk.services.cloudfront.OriginRequestCookieBehavior;
import software.amazon.awscdk.services.cloudfront.OriginRequestHeaderBehavior;
import software.amazon.awscdk.services.cloudfront.OriginRequestPolicy;
import software.amazon.awscdk.services.cloudfront.OriginRequestQueryStringBehavior;
import software.amazon.awscdk.services.cloudfront.ViewerProtocolPolicy;
import software.amazon.awscdk.services.cloudfront.origins.OriginGroup;
import software.amazon.awscdk.services.cloudfront.origins.S3BucketOrigin;
import software.amazon.awscdk.services.cloudfront.origins.S3BucketOriginWithOACProps;
import software.constructs.Construct;

/**
 * The behaviors of the CloudFront distribution: for each path, the origin that serves it and the
 * rules for caching and headers. The first matching path wins.
 */
final class Behaviors {
    /** Many calendar apps fetch webcal:// URLs over HTTP, so this path redirects to HTTPS. */
    private static final String CALENDARS = "/api/v1/proposals/calendar*";

    /** Never cached, whatever the headers of the response allow. */
    static final List<String> NEVER_CACHED =
            List.of(
                    "/api/v1/auth/*",
                    "/api/v1/users/*",
                    "/api/v1/proposals/*/ballot",
                    "/api/v1/proposals/*/ballot/*",
                    "/api/v1/proposals/*/stream",
                    "/api/v1/meetings*",
                    "/api/v1/spaces/*/weights",
                    "/api/v1/uploads*",
                    // Exports of ballots and results.
                    "/api/v1/proposals/*/export*",
                    CALENDARS,
                    // Links in mails, and links of open invitations.
                    "/api/v1/*links/*",
                    "/api/v1/notifications*",
                    "/api/v1/operator/*",
                    "/links/*",
                    "/sign-in/callback",
                    "/invitation-links/*",
                    "/unsubscribe/*",
                    // Documents, and pictures of private spaces with a signature that expires.
                    "/files/*",
                    "/health");

    /** Cached as long as the headers of the response allow. */
    static final List<String> PUBLIC_API = List.of("/api/*", "/.well-known/*");

    /** Cached in the same way, but compressed by CloudFront, because the gateway does not. */
    static final List<String> DOCUMENTS = List.of("/openapi.*", "/docs", "/docs/*");

    private final CachePolicies caches;
    private final HeaderPolicies headers;
    private final EdgeFunctions functions;
    private final OriginRequestPolicy withoutCookies;
    private final IOrigin api;
    private final IOrigin web;
    private final IOrigin images;

    Behaviors(Construct scope, Buckets buckets, ApiOrigin apiOrigin) {
        caches = CachePolicies.create(scope);
        headers = HeaderPolicies.create(scope);
        functions = new EdgeFunctions(scope);
        withoutCookies = withoutCookies(scope);
        api = apiOrigin.origin("api");
        web = S3BucketOrigin.withOriginAccessControl(buckets.web());
        images = images(apiOrigin, buckets);
    }

    /** All behaviors but the default one, in order. */
    Map<String, BehaviorOptions> byPath() {
        Map<String, BehaviorOptions> behaviors = new LinkedHashMap<>();
        NEVER_CACHED.forEach(path -> behaviors.put(path, neverCached().build()));
        behaviors.replace(CALENDARS, calendars());
        PUBLIC_API.forEach(path -> behaviors.put(path, publicApi().build()));
        DOCUMENTS.forEach(path -> behaviors.put(path, publicApi().compress(true).build()));
        // Full tiles of the public log never change, so they get the long TTL of files.
        behaviors.put("/log/*", apiBehavior(caches.files()).build());
        behaviors.put("/assets/*", assets());
        behaviors.put("/images/*", images());
        return behaviors;
    }

    /** The default behavior: the pages of the web app. */
    BehaviorOptions pages() {
        return fileBehavior(web, caches.pages())
                .responseHeadersPolicy(headers.web())
                .functionAssociations(List.of(onRequest(functions.pagePath())))
                .build();
    }

    private BehaviorOptions assets() {
        return fileBehavior(web, caches.files()).responseHeadersPolicy(headers.web()).build();
    }

    /**
     * Serves uploaded pictures from the platform. On a 404, it falls back to the bucket of pictures
     * that an operator has provided.
     */
    private static IOrigin images(ApiOrigin apiOrigin, Buckets buckets) {
        return OriginGroup.Builder.create()
                .primaryOrigin(apiOrigin.origin("pictures"))
                .fallbackOrigin(
                        S3BucketOrigin.withOriginAccessControl(
                                buckets.images(),
                                S3BucketOriginWithOACProps.builder()
                                        // With LIST, a missing picture is a 404 instead of a 403.
                                        .originAccessLevels(
                                                List.of(AccessLevel.READ, AccessLevel.LIST))
                                        .build()))
                .fallbackStatusCodes(List.of(404))
                .build();
    }

    private BehaviorOptions images() {
        return fileBehavior(images, caches.files())
                .responseHeadersPolicy(headers.images())
                .functionAssociations(List.of(onRequest(functions.imageFormat())))
                .build();
    }

    private BehaviorOptions.Builder publicApi() {
        return apiBehavior(caches.publicApi()).originRequestPolicy(withoutCookies);
    }

    private BehaviorOptions calendars() {
        return neverCached().viewerProtocolPolicy(ViewerProtocolPolicy.REDIRECT_TO_HTTPS).build();
    }

    private BehaviorOptions.Builder neverCached() {
        return apiBehavior(CachePolicy.CACHING_DISABLED)
                .originRequestPolicy(OriginRequestPolicy.ALL_VIEWER);
    }

    private BehaviorOptions.Builder apiBehavior(ICachePolicy cache) {
        return behavior(api, cache)
                .allowedMethods(AllowedMethods.ALLOW_ALL)
                // The services compress themselves. Compression by CloudFront makes the ETag weak,
                // and a weak ETag does not work with If-Match.
                .compress(false)
                .responseHeadersPolicy(headers.api())
                // No redirect: a client that sends an access token without TLS should get an error.
                .viewerProtocolPolicy(ViewerProtocolPolicy.HTTPS_ONLY);
    }

    private static BehaviorOptions.Builder fileBehavior(IOrigin origin, ICachePolicy cache) {
        return behavior(origin, cache)
                .allowedMethods(AllowedMethods.ALLOW_GET_HEAD)
                .compress(true)
                .viewerProtocolPolicy(ViewerProtocolPolicy.REDIRECT_TO_HTTPS);
    }

    private static BehaviorOptions.Builder behavior(IOrigin origin, ICachePolicy cache) {
        return BehaviorOptions.builder().origin(origin).cachePolicy(cache);
    }

    /** Cookies are not part of the cache key, so they must not reach the services. */
    private static OriginRequestPolicy withoutCookies(Construct scope) {
        return OriginRequestPolicy.Builder.create(scope, "WithoutCookies")
                .originRequestPolicyName(Aws.STACK_NAME + "-without-cookies")
                .headerBehavior(OriginRequestHeaderBehavior.all())
                .queryStringBehavior(OriginRequestQueryStringBehavior.all())
                .cookieBehavior(OriginRequestCookieBehavior.none())
                .build();
    }

    private static FunctionAssociation onRequest(IFunction function) {
        return FunctionAssociation.builder()
                .eventType(FunctionEventType.VIEWER_REQUEST)
                .function(function)
                .build();
    }
}
