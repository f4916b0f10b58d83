package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.services.ServiceName;
import java.util.Map;

/**
 * One instance of a service.
 *
 * @param variables its environment variables, including secrets
 */
public record ServiceInstance(
        ServiceName service,
        InstancePorts ports,
        ProcessServer server,
        Map<String, String> variables) {
    public ServiceInstance {
        variables = Map.copyOf(variables);
    }

    @Override
    public String toString() {
        return service.text() + " on " + ports.http();
    }

    /** The base URL for requests. */
    public String url() {
        return "http://127.0.0.1:" + ports.http();
    }

    /** The base URL for health and metrics. */
    public String managementUrl() {
        return "http://127.0.0.1:" + ports.management();
    }
}
