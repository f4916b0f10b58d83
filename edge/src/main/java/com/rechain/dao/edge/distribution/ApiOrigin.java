package com.rechain.dao.edge.distribution;

import com.rechain.dao.edge.security.OriginSecrets;
import java.util.List;
import java.util.Map;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.cloudfront.IOrigin;
import software.amazon.awscdk.services.cloudfront.OriginProtocolPolicy;
import software.amazon.awscdk.services.cloudfront.OriginSslPolicy;
import software.amazon.awscdk.services.cloudfront.origins.HttpOrigin;

/**
 * The origin of the API for CloudFront: the load balancer in front of the gateways.
 *
 * @param domain the host name of the load balancer, as in its certificate
 * @param secret sent with every request; replaces a header of that name from the viewer
 */
record ApiOrigin(String domain, String secret) {
    /**
     * Creates an origin that points at the load balancer.
     *
     * @param id unique in the distribution
     */
    IOrigin origin(String id) {
        return HttpOrigin.Builder.create(domain)
                .originId(id)
                .protocolPolicy(OriginProtocolPolicy.HTTPS_ONLY)
                .originSslProtocols(List.of(OriginSslPolicy.TLS_V1_2))
                .customHeaders(Map.of(OriginSecrets.HEADER, secret))
                // Shorter than the load balancer's idle timeout, so that the load balancer never
                // closes a connection in use.
                .keepaliveTimeout(Duration.seconds(30))
                // The gateway responds within 10 seconds, or 20 after the end of an upload. Streams
                // send heartbeats more often than that.
                .readTimeout(Duration.seconds(30))
                .connectionTimeout(Duration.seconds(3))
                .connectionAttempts(2)
                .build();
    }
}
