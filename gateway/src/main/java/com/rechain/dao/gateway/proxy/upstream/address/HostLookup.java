package com.rechain.dao.gateway.proxy.upstream.address;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Resolves a host name to its addresses. May block. */
@FunctionalInterface
public interface HostLookup {
    /** The IP addresses of {@code name}, in a stable order. */
    List<String> addresses(String name) throws UnknownHostException;

    /** Uses the resolver of the JDK and its search domains. Prefers IPv4. */
    static List<String> system(String name) throws UnknownHostException {
        List<InetAddress> all = Arrays.asList(InetAddress.getAllByName(name));
        List<InetAddress> ipv4 = all.stream().filter(Inet4Address.class::isInstance).toList();
        return (ipv4.isEmpty() ? all : ipv4)
                .stream().map(InetAddress::getHostAddress).distinct().sorted().toList();
    }
}
