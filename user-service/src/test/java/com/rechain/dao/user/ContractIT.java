package com.rechain.dao.user;

import com.rechain.dao.test.contract.OpenApiContract;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ContractIT {
    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void theApiFollowsItsContract() {
        OpenApiContract.assertKept("user-service", openApi);
    }
}
