package com.rechain.dao.gateway.proxy.upstream.address;

/**
 * The address of an instance for requests, and the one for its readiness check.
 *
 * @param host a name or an IP address
 */
public record InstanceAddress(
        String host, int port, String healthHost, int healthPort, String healthPath) {
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
