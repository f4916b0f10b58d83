package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.services.ServiceName;
import java.util.Optional;

/** Assigns ports to instances. */
@FunctionalInterface
public interface PortPlan {
    /** The ports of {@code ./dao up}: the service's base ports plus the instance index. */
    PortPlan FIXED =
            (service, index) ->
                    new InstancePorts(service.httpPort() + index, service.managementPort() + index);

    /** The ports of one instance; {@code index} starts at 0. */
    InstancePorts of(ServiceName service, int index);

    /** The fixed ports of an instance such as {@code voting-service-2}; empty for other names. */
    static Optional<InstancePorts> fixedOf(String instance) {
        int dash = instance.lastIndexOf('-');
        return ServiceName.named(instance.substring(0, Math.max(0, dash)))
                .map(service ->
                        FIXED.of(service, Integer.parseInt(instance.substring(dash + 1)) - 1));
    }

    /** Free ports, for tests. */
    static PortPlan free() {
        return (_, _) -> {
            int[] ports = Ports.free(2);
            return new InstancePorts(ports[0], ports[1]);
        };
    }
}
