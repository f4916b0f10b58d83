package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.request.route.Traffic;
import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;

/** How large a request may be. */
@ConfigMapping(prefix = "dao.gateway.limits")
public interface LimitsConfig {
    /** The largest request body; larger ones get 413. */
    @WithDefault("1M")
    MemorySize body();

    /** The largest request body on routes that upload lists. */
    @WithDefault("10M")
    MemorySize bulkBody();

    /** The largest file, or part of one, that an upload may have. */
    @WithDefault("10M")
    MemorySize uploadBody();

    /** The largest size of all header fields together; more gets 431. */
    @WithDefault("16K")
    MemorySize headers();

    /** The largest number of header fields; more get 431. */
    @WithDefault("100")
    @Min(10)
    int headerCount();

    /** The longest request line; longer ones get 414. A sign-in provider's code may have 16K. */
    @WithDefault("20K")
    MemorySize requestLine();

    /** The largest body for requests of this kind, in bytes. */
    default long bodyBytes(Traffic traffic) {
        return switch (traffic) {
            case BULK -> bulkBody().asLongValue();
            case UPLOAD -> uploadBody().asLongValue();
            case PLAIN, STREAM -> body().asLongValue();
        };
    }
}
