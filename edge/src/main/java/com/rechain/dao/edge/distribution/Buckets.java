package com.rechain.dao.edge.distribution;

import com.rechain.dao.edge.security.PrivateBucket;
import software.amazon.awscdk.services.s3.Bucket;
import software.constructs.Construct;

/** The buckets for the web app, for images and for the access logs of CloudFront. */
record Buckets(Bucket web, Bucket images, Bucket logs) {
    Buckets(Construct scope) {
        this(
                PrivateBucket.create(scope, "Web").versioned(true).build(),
                PrivateBucket.create(scope, "Images").build(),
                PrivateBucket.forLogs(scope, "Logs"));
    }
}
