package com.rechain.dao.e2e.cluster;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;

/**
 * An anvil on this machine that pods can call, as they would call a provider's node.
 *
 * @param host the address of this machine in the network of the nodes
 */
record ClusterChain(LocalChain chain, String host, int port) {

    /** Starts it. It stops with the JVM. */
    static ClusterChain start() {
        Anvil anvil = Anvil.start(Path.of("target", "chain-" + ProcessHandle.current().pid()));
        Runtime.getRuntime().addShutdownHook(new Thread(anvil::close));
        InetAddress own = ownAddressTowards(Cluster.address(Release.databaseNode()));
        return new ClusterChain(anvil.chain(), own.getHostAddress(), anvil.advanceAt(own));
    }

    String url() {
        return "http://" + host + ":" + port;
    }

    /** The value of {@code global.networkPolicy.chains} that allows this node and no other. */
    String networkPolicy() {
        return "{\"to\": [{\"ipBlock\": {\"cidr\": \"%s/32\"}}], \"ports\": [%d]}"
                .formatted(host, port);
    }

    /** Connecting a datagram socket only chooses a route, and sends nothing. */
    private static InetAddress ownAddressTowards(String node) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(node, 1));
            return socket.getLocalAddress();
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
