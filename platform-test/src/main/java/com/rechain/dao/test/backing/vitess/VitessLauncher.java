package com.rechain.dao.test.backing.vitess;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.test.backing.embedded.EmbeddedLauncher;
import com.rechain.dao.test.backing.vitess.VitessBacking.ProxyPorts;
import com.rechain.dao.test.folder.RunFolder;
import com.rechain.dao.test.statement.StatementLog;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Starts Redis, Kafka and the proxies for a vtgate, or attaches to those that another class loader
 * of this JVM has started.
 */
public final class VitessLauncher {
    private VitessLauncher() {}

    public static BackingServices start(Consumer<String> descriptionSink) {
        Path state = RunFolder.create();
        StatementLog.clear();
        BackingPorts ports = BackingPorts.free();
        int[] proxies = Ports.free(2);
        VitessBacking backing = backing(new ProxyPorts(proxies[0], proxies[1]), state, ports);
        backing.start(Progress.FOR_TESTS);
        descriptionSink.accept(
                proxies[0] + "|" + proxies[1] + "|" + EmbeddedLauncher.describe(state, ports));
        return backing;
    }

    public static BackingServices attach(String description) {
        String[] parts = description.split("\\|", 4);
        ProxyPorts proxies = new ProxyPorts(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        return backing(proxies, Path.of(parts[3]), EmbeddedLauncher.ports(parts[2]));
    }

    private static VitessBacking backing(ProxyPorts proxies, Path state, BackingPorts ports) {
        return new VitessBacking(
                VitessAddress.chosen(), EmbeddedLauncher.backing(state, ports), state, proxies);
    }
}
