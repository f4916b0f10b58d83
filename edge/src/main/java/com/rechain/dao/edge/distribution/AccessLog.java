package com.rechain.dao.edge.distribution;

import java.util.List;
import java.util.Map;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.services.cloudfront.Distribution;
import software.amazon.awscdk.services.iam.PolicyStatement;
import software.amazon.awscdk.services.iam.ServicePrincipal;
import software.amazon.awscdk.services.logs.CfnDelivery;
import software.amazon.awscdk.services.logs.CfnDeliveryDestination;
import software.amazon.awscdk.services.logs.CfnDeliverySource;
import software.amazon.awscdk.services.s3.Bucket;
import software.constructs.Construct;

/** The access log of CloudFront. It omits paths, because mailed links contain secrets. */
final class AccessLog {
    private static final List<String> FIELDS =
            List.of(
                    "date",
                    "time",
                    "x-edge-location",
                    "x-edge-request-id",
                    "x-edge-result-type",
                    "x-edge-detailed-result-type",
                    "c-ip",
                    "cs-method",
                    "cs(Host)",
                    "cs(User-Agent)",
                    "cs-protocol",
                    "cs-protocol-version",
                    "ssl-protocol",
                    "cs-bytes",
                    "sc-bytes",
                    "sc-status",
                    "time-taken",
                    "time-to-first-byte");

    private AccessLog() {}

    /** Writes the log of {@code distribution} to {@code bucket}. */
    static void deliver(Construct scope, Distribution distribution, Bucket bucket) {
        bucket.addToResourcePolicy(
                PolicyStatement.Builder.create()
                        .principals(List.of(new ServicePrincipal("delivery.logs.amazonaws.com")))
                        .actions(List.of("s3:PutObject"))
                        .resources(List.of(bucket.arnForObjects("*")))
                        .conditions(
                                Map.of("StringEquals", Map.of("aws:SourceAccount", Aws.ACCOUNT_ID)))
                        .build());
        CfnDeliverySource source =
                CfnDeliverySource.Builder.create(scope, "AccessLogSource")
                        .name(Aws.STACK_NAME + "-access")
                        .logType("ACCESS_LOGS")
                        .resourceArn(distribution.getDistributionArn())
                        .build();
        CfnDeliveryDestination destination =
                CfnDeliveryDestination.Builder.create(scope, "AccessLogDestination")
                        .name(Aws.STACK_NAME + "-access")
                        .destinationResourceArn(bucket.getBucketArn())
                        .outputFormat("w3c")
                        .build();
        destination.getNode().addDependency(bucket.getPolicy());
        CfnDelivery.Builder.create(scope, "AccessLogDelivery")
                .deliverySourceName(source.getRef())
                .deliveryDestinationArn(destination.getAttrArn())
                .recordFields(FIELDS)
                .build();
    }
}
