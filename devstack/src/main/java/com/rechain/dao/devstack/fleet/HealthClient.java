package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.port.Ports;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;

/** Reads the health of a service from its management port. */
record HealthClient(int managementPort) {
    private static final int TIMEOUT_MILLIS = 2_000;

    /** Whether the service is ready for requests. */
    boolean ready() {
        // Checking the port first is much cheaper than a failing HTTP request.
        if (!Ports.answers(managementPort)) {
            return false;
        }
        URI address = URI.create("http://127.0.0.1:" + managementPort + "/q/health/ready");
        try {
            HttpURLConnection connection = (HttpURLConnection) address.toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException _) {
            return false;
        }
    }
}
