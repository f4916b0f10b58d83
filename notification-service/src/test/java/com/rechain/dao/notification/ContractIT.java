package com.rechain.dao.notification;

import com.rechain.dao.test.contract.OpenApiContract;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Compares this service's OpenAPI document with {@code contracts/openapi}. */
@QuarkusTest
class ContractIT {
    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void theServiceKeepsItsContract() {
        OpenApiContract.assertKept("notification-service", openApi);
    }
}
