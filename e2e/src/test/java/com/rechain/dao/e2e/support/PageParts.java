package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import java.net.URI;

/** Reads from a gateway's metrics where the parts of its pages came from. */
public final class PageParts {
    private PageParts() {}

    /** How often the gateway has asked a service for a part. */
    public static long fetchedBy(ServiceInstance gateway) {
        return ApiClient.of(URI.create(gateway.managementUrl()))
                .with("Accept", "text/plain")
                .get("/q/metrics?name%5B%5D=dao_gateway_page_parts_total")
                .orFail()
                .body()
                .lines()
                .filter(line -> line.contains("from=\"service\""))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findAny()
                .orElseThrow();
    }
}
