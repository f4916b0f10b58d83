package com.rechain.dao.gateway.runtime.process;

import com.rechain.dao.gateway.support.TestTls;
import io.quarkus.test.junit.QuarkusTestProfile;
import java.util.Map;

/** Switches on TLS and the internal secret, in one profile so that their tests share a start. */
public final class TlsAndSecret implements QuarkusTestProfile {
    static final String SECRET = "for-this-test-only-and-long";

    @Override
    public Map<String, String> getConfigOverrides() {
        return Map.of(
                "quarkus.tls.public.key-store.p12.path",
                TestTls.keyStore().toString(),
                "quarkus.tls.public.key-store.p12.password",
                TestTls.PASSWORD,
                "dao.gateway.http.tls-configuration-name",
                "public",
                "dao.internal.secret",
                SECRET);
    }
}
