package com.rechain.dao.gateway.request.http;

import io.smallrye.config.ConfigMapping;
import java.util.List;
import java.util.Optional;

/** Which proxies in front of the gateway are trusted. */
@ConfigMapping(prefix = "dao.gateway.forwarded")
public interface ForwardedConfig {
    /**
     * IP addresses or CIDR blocks of trusted proxies. The gateway keeps and extends the {@code
     * X-Forwarded-*} headers they send, and drops those of all other callers.
     */
    Optional<List<String>> trustedProxies();
}
