package com.rechain.dao.voting;

import com.rechain.dao.test.contract.OpenApiContract;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** The API that the service describes keeps its published contract. */
@QuarkusTest
class ContractIT {
    @TestHTTPResource(value = "/openapi", management = true)
    URI openApi;

    @Test
    void theApiIsWhatItsContractSays() {
        OpenApiContract.assertKept("voting-service", openApi);
    }
}
