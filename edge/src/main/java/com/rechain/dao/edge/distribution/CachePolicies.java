package com.rechain.dao.edge.distribution;

import software.amazon.awscdk.Aws;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.cloudfront.CacheCookieBehavior;
import software.amazon.awscdk.services.cloudfront.CacheHeaderBehavior;
import software.amazon.awscdk.services.cloudfront.CachePolicy;
import software.amazon.awscdk.services.cloudfront.CacheQueryStringBehavior;
import software.constructs.Construct;

/**
 * How long each kind of response may be cached, and what is part of its key. The minimum is always
 * zero: with a higher one CloudFront would store {@code private} responses.
 */
record CachePolicies(CachePolicy publicApi, CachePolicy pages, CachePolicy files) {
    static CachePolicies create(Construct scope) {
        CachePolicy publicApi =
                policy(scope, "PublicApi", "public-api")
                        .comment("As long as Cache-Control allows; without it not at all")
                        .defaultTtl(Duration.seconds(0))
                        // Also limits how long a stale response is sent during an outage.
                        .maxTtl(Duration.seconds(300))
                        .headerBehavior(
                                CacheHeaderBehavior.allowList("Authorization", "Freshness-Token"))
                        .queryStringBehavior(CacheQueryStringBehavior.all())
                        .build();
        CachePolicy pages =
                policy(scope, "Pages", "pages")
                        .comment("Pages, which are revalidated by their ETag")
                        .defaultTtl(Duration.seconds(0))
                        .maxTtl(Duration.days(1))
                        .build();
        CachePolicy files =
                policy(scope, "Files", "files")
                        .comment("Files whose names change with their content")
                        .defaultTtl(Duration.days(1))
                        .maxTtl(Duration.days(365))
                        .build();
        return new CachePolicies(publicApi, pages, files);
    }

    private static CachePolicy.Builder policy(Construct scope, String id, String name) {
        return CachePolicy.Builder.create(scope, id + "Cache")
                .cachePolicyName(Aws.STACK_NAME + "-" + name)
                .minTtl(Duration.seconds(0))
                .cookieBehavior(CacheCookieBehavior.none())
                .enableAcceptEncodingGzip(true)
                .enableAcceptEncodingBrotli(true);
    }
}
