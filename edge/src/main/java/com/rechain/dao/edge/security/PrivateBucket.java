package com.rechain.dao.edge.security;

import java.util.List;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.s3.BlockPublicAccess;
import software.amazon.awscdk.services.s3.Bucket;
import software.amazon.awscdk.services.s3.BucketEncryption;
import software.amazon.awscdk.services.s3.LifecycleRule;
import software.constructs.Construct;

/**
 * A bucket that only the services named in its policy can read, over TLS. It is kept when its stack
 * is deleted.
 */
public final class PrivateBucket {
    private PrivateBucket() {}

    /** Returns a builder for the bucket; {@code id} is its id in the template. */
    public static Bucket.Builder create(Construct scope, String id) {
        return Bucket.Builder.create(scope, id)
                .blockPublicAccess(BlockPublicAccess.BLOCK_ALL)
                .encryption(BucketEncryption.S3_MANAGED)
                .enforceSsl(true);
    }

    /** Creates a bucket whose objects expire after 90 days. */
    public static Bucket forLogs(Construct scope, String id) {
        LifecycleRule expiry = LifecycleRule.builder().expiration(Duration.days(90)).build();
        return create(scope, id).lifecycleRules(List.of(expiry)).build();
    }
}
