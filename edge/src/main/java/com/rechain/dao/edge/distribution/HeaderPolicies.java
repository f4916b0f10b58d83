package com.rechain.dao.edge.distribution;

import java.util.List;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.CfnParameter;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.services.cloudfront.HeadersFrameOption;
import software.amazon.awscdk.services.cloudfront.HeadersReferrerPolicy;
import software.amazon.awscdk.services.cloudfront.ResponseCustomHeader;
import software.amazon.awscdk.services.cloudfront.ResponseCustomHeadersBehavior;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersContentSecurityPolicy;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersContentTypeOptions;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersFrameOptions;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersPolicy;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersReferrerPolicy;
import software.amazon.awscdk.services.cloudfront.ResponseHeadersStrictTransportSecurity;
import software.amazon.awscdk.services.cloudfront.ResponseSecurityHeadersBehavior;
import software.constructs.Construct;

/**
 * The headers that CloudFront adds to responses. In responses of the API, headers from the gateway
 * take precedence. {@code Cache-Control} is never set here, because it would also apply to errors:
 * a missing file would be cached like the file itself.
 */
record HeaderPolicies(
        ResponseHeadersPolicy api, ResponseHeadersPolicy web, ResponseHeadersPolicy images) {
    /** The content security policy, the same as the gateway's. */
    private static final String WEB_CONTENT =
            "default-src 'self'; img-src 'self' blob:; object-src 'none'; base-uri 'none';"
                    + " form-action 'self'; frame-ancestors 'none'";

    private static final String SANDBOX_POLICY = "default-src 'none'; sandbox";

    static HeaderPolicies create(Construct scope) {
        ResponseCustomHeadersBehavior varyByAccept =
                ResponseCustomHeadersBehavior.builder()
                        .customHeaders(List.of(header("Vary", "Accept")))
                        .build();
        return new HeaderPolicies(
                policy(scope, "Api", ResponseSecurityHeadersBehavior.builder(), false).build(),
                policy(scope, "Web", forContent(pagePolicy(scope)), true).build(),
                policy(scope, "Images", forContent(SANDBOX_POLICY), true)
                        .customHeadersBehavior(varyByAccept)
                        .build());
    }

    /** A parameter, so that an operator can allow more, such as a monitoring agent. */
    private static String pagePolicy(Construct scope) {
        return CfnParameter.Builder.create(scope, "PagePolicy")
                .type("String")
                .description("Content security policy of the web app")
                .defaultValue(WEB_CONTENT)
                .build()
                .getValueAsString();
    }

    private static ResponseHeadersPolicy.Builder policy(
            Construct scope,
            String id,
            ResponseSecurityHeadersBehavior.Builder security,
            boolean override) {
        return ResponseHeadersPolicy.Builder.create(scope, id + "Headers")
                .responseHeadersPolicyName(Aws.STACK_NAME + "-" + id)
                .securityHeadersBehavior(
                        security.strictTransportSecurity(
                                        ResponseHeadersStrictTransportSecurity.builder()
                                                .accessControlMaxAge(Duration.days(730))
                                                .includeSubdomains(true)
                                                .override(override)
                                                .build())
                                .contentTypeOptions(
                                        ResponseHeadersContentTypeOptions.builder()
                                                .override(override)
                                                .build())
                                .build());
    }

    private static ResponseSecurityHeadersBehavior.Builder forContent(String contentPolicy) {
        return ResponseSecurityHeadersBehavior.builder()
                .contentSecurityPolicy(
                        ResponseHeadersContentSecurityPolicy.builder()
                                .contentSecurityPolicy(contentPolicy)
                                .override(true)
                                .build())
                .frameOptions(
                        ResponseHeadersFrameOptions.builder()
                                .frameOption(HeadersFrameOption.DENY)
                                .override(true)
                                .build())
                .referrerPolicy(
                        ResponseHeadersReferrerPolicy.builder()
                                .referrerPolicy(HeadersReferrerPolicy.NO_REFERRER)
                                .override(true)
                                .build());
    }

    private static ResponseCustomHeader header(String name, String value) {
        return ResponseCustomHeader.builder().header(name).value(value).override(true).build();
    }
}
