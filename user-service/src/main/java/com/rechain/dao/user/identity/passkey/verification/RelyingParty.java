package com.rechain.dao.user.identity.passkey.verification;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.shared.web.PlatformUrl;
import com.rechain.dao.user.shared.web.UserProblem;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * This platform as a WebAuthn relying party. Passkeys are bound to its host name, and only pages of
 * its origin can use them.
 *
 * @param id the host name
 * @param origin such as {@code https://dao.example.org}
 */
public record RelyingParty(String id, String origin) {
    // Browsers also read 127.1 and 0x7f000001 as IP addresses.
    private static final Pattern IP_ADDRESS =
            Pattern.compile("\\[.*|(.*\\.)?([0-9]+|0x[0-9a-f]*)\\.?");

    /**
     * The relying party for the public URL; empty if browsers allow no passkeys there. They require
     * a host name, and HTTPS or {@code localhost}.
     */
    public static Optional<RelyingParty> at(PlatformUrl address) {
        String host = address.host();
        boolean local = host.equals("localhost") || host.endsWith(".localhost");
        boolean secure =
                address.scheme().equals("https") || (address.scheme().equals("http") && local);
        return secure && !host.isEmpty() && !IP_ADDRESS.matcher(host).matches()
                ? Optional.of(new RelyingParty(host, address.origin()))
                : Optional.empty();
    }

    /** The response if the public URL does not support passkeys. */
    public static Response unavailableResponse() {
        return ProblemResponses.of(
                UserProblem.PASSKEYS_UNAVAILABLE.with(
                        "Browsers accept passkeys only for a name with HTTPS, and for localhost. Operators set it as"
                                + " dao.public-url (DAO_PUBLIC_URL); an IP address does not work."));
    }
}
