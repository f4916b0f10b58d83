package com.rechain.dao.edge.origin;

import com.rechain.dao.edge.security.PrivateBucket;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.s3.Bucket;
import software.constructs.Construct;

/**
 * The log of connections to the load balancer, kept for 90 days. Requests are not logged, because
 * the paths of mailed links contain secrets.
 */
final class ConnectionLog {
    private final Bucket bucket;

    ConnectionLog(Construct scope) {
        // Keep this id: changing it would replace the deployed bucket.
        bucket = PrivateBucket.forLogs(scope, "AccessLog");
        bucket.addToResourcePolicy(
                PolicyStatement.Builder.create()
                        .principals(
                                List.of(
                                        new ServicePrincipal(
                                                "logdelivery.elasticloadbalancing.amazonaws.com")))
                        .actions(List.of("s3:PutObject"))
                        .resources(List.of(bucket.arnForObjects("*")))
                        .build());
    }

    /** The attributes of the load balancer that enable the log. */
    Map<String, String> attributes() {
        return Map.of(
                "access_logs.s3.enabled",
                "false",
                "connection_logs.s3.enabled",
                "true",
                "connection_logs.s3.bucket",
                bucket.getBucketName());
    }

    /** The bucket policy, which must exist before the load balancer is created. */
    Construct bucketPolicy() {
        return bucket.getPolicy();
    }
}
