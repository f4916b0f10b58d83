package com.rechain.dao.user.identity.oidc.config;

import java.net.InetAddress;
import java.net.URI;

/** Decides which URLs are safe to send secrets to: HTTPS, or plain HTTP on loopback. */
public final class ProviderUrls {
    private ProviderUrls() {}

    public static boolean isSafe(String address) {
        try {
            return isSafe(URI.create(address));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    public static boolean isSafe(URI address) {
        String host = address.getHost();
        if (host == null || address.getRawUserInfo() != null || address.getRawFragment() != null) {
            return false;
        }
        return "https".equalsIgnoreCase(address.getScheme())
                || ("http".equalsIgnoreCase(address.getScheme()) && isLoopback(host));
    }

    /** Does no DNS lookup: a DNS server must not decide what counts as loopback. */
    private static boolean isLoopback(String host) {
        if (host.equalsIgnoreCase("localhost")) {
            return true;
        }
        try {
            return InetAddress.ofLiteral(host.replaceAll("[\\[\\]]", "")).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
