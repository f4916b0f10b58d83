package com.rechain.dao.perf.fault.injection;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.perf.platform.TcpProxy;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Workload;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A slow network between the gateway and the services. */
final class NetworkInjection implements Injection {
    private final Duration delay;
    private final List<TcpProxy> proxies = new ArrayList<>();

    /**
     * @param delay in each direction
     */
    NetworkInjection(Duration delay) {
        this.delay = delay;
    }

    @Override
    public boolean restarts() {
        return true;
    }

    @Override
    public FleetSettings settings(FleetSettings plain, TemporaryPlatform platform)
            throws IOException {
        FleetSettings settings = plain;
        for (ServiceName service : ServiceName.values()) {
            if (service != ServiceName.GATEWAY) {
                InstancePorts ports = platform.ports(service, 0);
                TcpProxy proxy = TcpProxy.to(ports.http(), delay);
                proxies.add(proxy);
                settings =
                        settings.withVariable(
                                ServiceName.GATEWAY,
                                "DAO_GATEWAY_" + service.name(),
                                "http://127.0.0.1:%d;health=http://127.0.0.1:%d/q/health/ready"
                                        .formatted(proxy.port(), ports.management()));
            }
        }
        return settings;
    }

    @Override
    public AutoCloseable begin(TemporaryPlatform platform, Workload workload) {
        return () -> {
            for (TcpProxy proxy : proxies) {
                proxy.close();
            }
        };
    }
}
