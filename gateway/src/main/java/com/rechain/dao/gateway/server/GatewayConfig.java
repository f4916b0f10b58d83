package com.rechain.dao.gateway.server;

import com.rechain.dao.gateway.auth.AuthConfig;
import com.rechain.dao.gateway.cache.CacheConfig;
import com.rechain.dao.gateway.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.health.HealthConfig;
import com.rechain.dao.gateway.http.ForwardedConfig;
import com.rechain.dao.gateway.http.LimitsConfig;
import com.rechain.dao.gateway.rate.RateLimitsConfig;
import com.rechain.dao.gateway.site.NewRelicConfig;
import com.rechain.dao.gateway.site.SafeAppConfig;
import com.rechain.dao.gateway.upstream.ResilienceConfig;
import com.rechain.dao.gateway.upstream.address.ServicesConfig;

/** All configuration of the gateway. */
public record GatewayConfig(
        HttpConfig http,
        LimitsConfig limits,
        RateLimitsConfig rateLimits,
        ForwardedConfig forwarded,
        AuthConfig auth,
        ServicesConfig services,
        ResilienceConfig resilience,
        DeadlineConfig deadlines,
        CacheConfig cache,
        HealthConfig health,
        NewRelicConfig newRelic,
        SafeAppConfig safeApp) {}
