package com.rechain.dao.platform.http.internal;

import jakarta.ws.rs.NameBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a resource that only callers with the internal secret may use. All others get 404. */
@NameBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface InternalOnly {
    /**
     * The header that contains the secret. The gateway removes it from requests that come from
     * outside.
     */
    String SECRET_HEADER = "Dao-Internal-Secret";
}
