package com.rechain.dao.platform.openapi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names errors of an operation for the OpenAPI document. Their statuses and examples come from the
 * service's catalogue, and an unknown code fails the build. On a class it applies to every
 * operation that names no error of the same status itself.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(Problems.All.class)
public @interface Problems {
    /**
     * Error codes. An explanation may follow a colon or a comma: {@code "not-found: no such
     * space"}, {@code "muted, with mutedUntil"}.
     */
    String[] value();

    /** Holds repeated annotations. */
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    @interface All {
        Problems[] value();
    }
}
