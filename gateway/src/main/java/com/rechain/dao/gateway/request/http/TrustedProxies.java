package com.rechain.dao.gateway.request.http;

import com.rechain.dao.platform.request.IpNetworks;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The networks whose {@code X-Forwarded-*} headers are trusted. Immutable. */
public final class TrustedProxies {
    private static final Pattern LITERAL =
            Pattern.compile("[0-9.]+|[0-9a-fA-F:.%]*:[0-9a-zA-Z:.%]*");

    private final List<Block> blocks;

    /**
     * @throws IllegalArgumentException if an entry is neither an IP address nor a CIDR block
     */
    public TrustedProxies(List<String> entries) {
        blocks = entries.stream().map(entry -> Block.parse(entry.trim())).toList();
    }

    /** Whether {@code ip} is the address of a trusted proxy. */
    public boolean isTrustedProxy(String ip) {
        if (blocks.isEmpty()) {
            return false;
        }
        byte[] address = literal(ip);
        for (Block block : blocks) {
            if (block.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The addresses that a request came through: the caller, then the trusted proxies. The caller
     * is the last address that is not a trusted proxy; earlier ones are dropped, because the caller
     * can have invented them. Ports are dropped too.
     *
     * @param forwarded the values of X-Forwarded-For, in order
     * @param peer the address at the other end of the connection
     */
    List<String> chainFromCaller(List<String> forwarded, String peer) {
        if (forwarded.isEmpty()) {
            return List.of(peer);
        }
        List<String> chain = new ArrayList<>();
        for (String value : forwarded) {
            for (String address : value.split(",", -1)) {
                chain.add(IpNetworks.withoutPort(address.strip()));
            }
        }
        chain.add(peer);
        int caller = chain.size() - 1;
        while (caller > 0 && isTrusted(chain.get(caller))) {
            caller--;
        }
        return chain.subList(caller, chain.size());
    }

    private boolean isTrusted(String address) {
        try {
            return isTrustedProxy(address);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static byte[] literal(String ip) {
        // Accept only literal addresses: a name would trigger a DNS lookup, which blocks.
        if (!LITERAL.matcher(ip).matches()) {
            throw new IllegalArgumentException("Expected an IP address, not " + ip);
        }
        try {
            return InetAddress.getByName(ip).getAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("Expected an IP address, not " + ip, e);
        }
    }

    private record Block(byte[] network, int bits) {
        static Block parse(String entry) {
            int slash = entry.indexOf('/');
            byte[] network = literal(slash < 0 ? entry : entry.substring(0, slash));
            int max = network.length * 8;
            int bits = slash < 0 ? max : Integer.parseInt(entry.substring(slash + 1));
            if (bits < 0 || bits > max) {
                throw new IllegalArgumentException(
                        "Expected a CIDR block such as 10.0.0.0/8, not " + entry);
            }
            return new Block(network, bits);
        }

        boolean contains(byte[] address) {
            if (address.length != network.length) {
                return false;
            }
            int whole = bits / 8;
            if (!Arrays.equals(address, 0, whole, network, 0, whole)) {
                return false;
            }
            int rest = bits % 8;
            return rest == 0 || ((address[whole] ^ network[whole]) & 0xff) >> (8 - rest) == 0;
        }
    }
}
