package com.rechain.dao.platform.openapi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Describes, for the OpenAPI document, the response 200 of an operation that returns a file. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface FileResponse {
    String XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    String description();

    /** A type that begins with {@code text/} is described as a string, any other as binary. */
    String[] mediaTypes();
}
