package com.rechain.dao.gateway.proxy.forward;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.gateway.proxy.upstream.Readiness;
import com.rechain.dao.gateway.request.route.Service;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ReadinessIT extends TwoInstances {
    @Test
    void anInstanceThatComesBackIsUsedAgain() throws Exception {
        start();
        one.stop();
        other.stop();
        assertThat(get().statusCode()).isEqualTo(503);

        one.restart();
        other.restart();

        Awaitility.await().until(() -> get().statusCode() == 200);
    }

    @Test
    void aReadyInstanceIsPreferred() throws Exception {
        start();
        awaitReadiness(0, Readiness.READY);
        one.readiness(503);
        awaitReadiness(0, Readiness.NOT_READY);
        one.received().clear();

        for (int i = 0; i < 6; i++) {
            assertThat(get().body()).isEqualTo("other");
        }

        assertThat(one.received()).isEmpty();
    }

    @Test
    void instancesAreUsedIfNoneIsReady() throws Exception {
        start();
        one.readiness(503);
        other.readiness(503);
        awaitReadiness(0, Readiness.NOT_READY);
        awaitReadiness(1, Readiness.NOT_READY);

        assertThat(get().statusCode()).isEqualTo(200);
        assertThat(gateway.get("/health").statusCode()).isEqualTo(503);
    }

    private void awaitReadiness(int instance, Readiness wanted) {
        Awaitility.await()
                .until(() ->
                        gateway.gateway()
                                        .upstreams()
                                        .of(Service.VOTING)
                                        .instances()
                                        .get(instance)
                                        .readiness()
                                == wanted);
    }
}
