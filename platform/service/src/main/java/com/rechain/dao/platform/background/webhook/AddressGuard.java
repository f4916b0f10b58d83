package com.rechain.dao.platform.background.webhook;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Set;

/**
 * Keeps webhooks out of private networks, so that a user cannot make the platform call its own
 * machines. A host is looked up once, and all its addresses must be public. The connection then
 * goes to the address that was checked.
 */
public final class AddressGuard {
    private final Set<String> privateHosts;

    /**
     * @param privateHosts the hosts that webhooks may reach although their addresses are not public
     */
    public AddressGuard(Set<String> privateHosts) {
        this.privateHosts = Set.copyOf(privateHosts);
    }

    /** The result of looking up a host. */
    public sealed interface HostLookup {
        /** Webhooks may go to this address. */
        record Allowed(InetAddress address) implements HostLookup {}

        /** The host has an address that is not public. */
        record NotPublic() implements HostLookup {}

        /** The host name cannot be resolved now. */
        record UnknownHost() implements HostLookup {}
    }

    public HostLookup find(String host) {
        try {
            InetAddress[] all = InetAddress.getAllByName(host);
            boolean allowed =
                    privateHosts.contains(host)
                            || Arrays.stream(all).allMatch(AddressGuard::isPublic);
            return allowed ? new HostLookup.Allowed(all[0]) : new HostLookup.NotPublic();
        } catch (UnknownHostException _) {
            return new HostLookup.UnknownHost();
        }
    }

    /** Whether {@code address} belongs to the public Internet. */
    static boolean isPublic(InetAddress address) {
        if (address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()) {
            return false;
        }
        return switch (address) {
            case Inet4Address four -> isPublic4(four.getAddress());
            case Inet6Address six -> isPublic6(six.getAddress());
            default -> false;
        };
    }

    // Excludes the special-purpose ranges of RFC 6890 and its updates.
    private static boolean isPublic4(byte[] bytes) {
        int a = bytes[0] & 0xff;
        int b = bytes[1] & 0xff;
        int c = bytes[2] & 0xff;
        boolean shared = a == 100 && b >= 64 && b < 128;
        boolean protocol = a == 192 && b == 0 && (c == 0 || c == 2);
        boolean relay = a == 192 && b == 88 && c == 99;
        boolean benchmark = a == 198 && (b == 18 || b == 19);
        boolean examples = (a == 198 && b == 51 && c == 100) || (a == 203 && b == 0 && c == 113);
        return a != 0 && a < 224 && !shared && !protocol && !relay && !benchmark && !examples;
    }

    // Only global unicast (2000::/3), without addresses that contain an IPv4 address or are not
    // routed.
    private static boolean isPublic6(byte[] bytes) {
        int first = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        int second = (bytes[2] & 0xff) << 8 | (bytes[3] & 0xff);
        boolean global = (first & 0xe000) == 0x2000;
        boolean special = first == 0x2001 && (second < 0x200 || second == 0xdb8);
        boolean sixToFour = first == 0x2002;
        boolean documentation = first == 0x3fff && second < 0x1000;
        return global && !special && !sixToFour && !documentation;
    }
}
