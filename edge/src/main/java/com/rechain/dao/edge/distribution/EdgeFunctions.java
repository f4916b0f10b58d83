package com.rechain.dao.edge.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import software.amazon.awscdk.Aws;
import software.amazon.awscdk.services.cloudfront.Function;
import software.amazon.awscdk.services.cloudfront.FunctionCode;
import software.amazon.awscdk.services.cloudfront.FunctionRuntime;
import software.constructs.Construct;

/**
 * The JavaScript functions that CloudFront runs for each request, before it reads its cache.
 *
 * @param pagePath maps every page of the web app to its single HTML document
 * @param imageFormat maps an image to the best format that the viewer supports
 */
record EdgeFunctions(Function pagePath, Function imageFormat) {
    EdgeFunctions(Construct scope) {
        this(
                function(scope, "PagePath", "page-path"),
                function(scope, "ImageFormat", "image-format"));
    }

    /** The source of the function {@code name}. */
    static String code(String name) {
        String resource = "/functions/" + name + ".js";
        try (InputStream code = EdgeFunctions.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(code, resource).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Function function(Construct scope, String id, String name) {
        return Function.Builder.create(scope, id)
                .functionName(Aws.STACK_NAME + "-" + name)
                .runtime(FunctionRuntime.JS_2_0)
                .code(FunctionCode.fromInline(code(name)))
                .build();
    }
}
