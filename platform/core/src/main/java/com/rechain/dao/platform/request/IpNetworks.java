package com.rechain.dao.platform.request;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps a caller's IP address to its network, the key of all per-address rate limits. */
public final class IpNetworks {
    private static final int PREFIX_BYTES = 8;
    private static final String UNKNOWN = "unknown";
    private static final Pattern IN_BRACKETS = Pattern.compile("\\[(.+)](:\\d{1,5})?");
    private static final Pattern WITH_PORT = Pattern.compile("(.+):\\d{1,5}");

    private IpNetworks() {}

    /**
     * Returns an IPv4 address as it is, and the /64 prefix of an IPv6 address, because a household
     * can use any address in it. Ports are ignored, and all invalid addresses count as one network.
     */
    public static String of(String address) {
        return switch (parse(withoutPort(address))) {
            case null -> UNKNOWN;
            case Inet6Address ipv6 -> HexFormat.of().formatHex(ipv6.getAddress(), 0, PREFIX_BYTES);
            case InetAddress ipv4 -> ipv4.getHostAddress();
        };
    }

    /** An entry of {@code X-Forwarded-For} without the port and brackets that some proxies add. */
    public static String withoutPort(String address) {
        int colon = address.indexOf(':');
        if (colon < 0) {
            return address;
        }
        Matcher bracketed = IN_BRACKETS.matcher(address);
        if (bracketed.matches()) {
            return bracketed.group(1);
        }
        // The last group of an IPv6 address can look like a port.
        Matcher port = WITH_PORT.matcher(address);
        return port.matches() && (colon == port.end(1) || parse(address) == null)
                ? port.group(1)
                : address;
    }

    private static @Nullable InetAddress parse(String address) {
        // Drop the IPv6 zone id, because it names an interface of another machine.
        int zone = address.indexOf('%');
        try {
            return InetAddress.ofLiteral(zone < 0 ? address : address.substring(0, zone));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
