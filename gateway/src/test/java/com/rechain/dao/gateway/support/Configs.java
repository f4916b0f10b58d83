package com.rechain.dao.gateway.support;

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
import com.rechain.dao.gateway.runtime.server.HttpConfig;
import com.rechain.dao.platform.brand.BrandConfig;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.validator.BeanValidationConfigValidator;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import java.util.Map;

/** Configuration that contains only what a test sets. */
public final class Configs {
    private static final Validator VALIDATOR =
            Validation.buildDefaultValidatorFactory().getValidator();

    private Configs() {}

    public static SmallRyeConfig of(Map<String, String> settings) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .addDiscoveredConverters()
                .withDefaultValues(settings)
                .withMapping(HttpConfig.class)
                .withMapping(LimitsConfig.class)
                .withMapping(RateLimitsConfig.class)
                .withMapping(ForwardedConfig.class)
                .withMapping(AuthConfig.class)
                .withMapping(ServicesConfig.class)
                .withMapping(ResilienceConfig.class)
                .withMapping(DeadlineConfig.class)
                .withMapping(CacheConfig.class)
                .withMapping(HealthConfig.class)
                .withMapping(NewRelicConfig.class)
                .withMapping(SafeAppConfig.class)
                .withMapping(BrandConfig.class)
                .withValidator((BeanValidationConfigValidator) () -> VALIDATOR)
                .withValidateUnknown(false)
                .build();
    }

    public static <T> T read(Class<T> mapping, Map<String, String> settings) {
        return of(settings).getConfigMapping(mapping);
    }

    public static <T> T defaults(Class<T> mapping) {
        return read(mapping, Map.of());
    }
}
