package com.rechain.dao.edge.security;

import software.amazon.awscdk.services.s3.BlockPublicAccess;
import software.amazon.awscdk.services.s3.Bucket;
import software.amazon.awscdk.services.s3.BucketEncryption;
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
}
