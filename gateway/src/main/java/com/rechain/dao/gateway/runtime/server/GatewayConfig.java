package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.admission.auth.AuthConfig;
import com.rechain.dao.gateway.admission.rate.RateLimitsConfig;
import com.rechain.dao.gateway.content.cache.CacheConfig;
import com.rechain.dao.gateway.content.site.NewRelicConfig;
import com.rechain.dao.gateway.content.site.SafeAppConfig;
import com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.proxy.health.HealthConfig;
import com.rechain.dao.gateway.proxy.upstream.ResilienceConfig;
import com.rechain.dao.gateway.proxy.upstream.address.ServicesConfig;
import com.rechain.dao.gateway.request.http.ForwardedConfig;
import com.rechain.dao.gateway.request.http.LimitsConfig;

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
