package com.rechain.dao.user.operator.overview;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.PlatformOperator;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

/** Operators see the totals of the platform and the state of its chains. */
@QuarkusTest
class OverviewIT {
    private static final String PATH = "/api/v1/operator/overview";

    @Test
    void onlyOperatorsSeeTotalsAndChains() {
        Person operator = PlatformOperator.signedIn();
        int before = fresh(operator.asks()).get(PATH).path("spaces");
        Person ada = Person.create();
        ada.founds("PRIVATE");

        fresh(operator.asks())
                .get(PATH)
                .then()
                .body("spaces", equalTo(before + 1))
                .body("chains.find { it.id == 31337 }.latestBlockAt", notNullValue());
        ada.asks().get(PATH).then().statusCode(403);
    }
}
