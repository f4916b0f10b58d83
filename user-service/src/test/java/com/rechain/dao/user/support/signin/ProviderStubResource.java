package com.rechain.dao.user.support.signin;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Configures a {@link ProviderStub}; test fields of that type are filled in. It also switches the
 * sign-in by mail off, whose tests so need no build and start of their own.
 */
public final class ProviderStubResource implements QuarkusTestResourceLifecycleManager {
    /** The name on the button. */
    public static final String NAME = "Cooperative <one>";

    /** Where people reach the platform. */
    public static final String PUBLIC_URL = "https://dao.example";

    private @Nullable ProviderStub provider;

    @Override
    public Map<String, String> start() {
        provider = new ProviderStub();
        return Map.of(
                "dao.oidc.issuer",
                provider.issuer(),
                "dao.oidc.client-id",
                ProviderStub.CLIENT_ID,
                "dao.oidc.client-secret",
                ProviderStub.CLIENT_SECRET,
                "dao.oidc.name",
                NAME,
                "dao.login.by-mail",
                "false",
                "dao.public-url",
                PUBLIC_URL + "/");
    }

    @Override
    public void stop() {
        if (provider != null) {
            provider.close();
        }
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(provider, new TestInjector.MatchesType(ProviderStub.class));
    }
}
