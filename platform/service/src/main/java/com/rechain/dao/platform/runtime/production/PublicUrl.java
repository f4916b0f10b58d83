package com.rechain.dao.platform.runtime.production;

import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for the address at which people reach the platform. */
public final class PublicUrl {
    public static final String SETTING = "dao.public-url";

    // The chart has the same rule, in _validate.tpl.
    private static final Pattern ORIGIN = Pattern.compile("(?i)https?://[^\\s/?#@]+/?");
    private static final Pattern LOCAL =
            Pattern.compile("(?i)https?://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?/?");

    private PublicUrl() {}

    /**
     * Why the address is refused, and what to do. Does not repeat it, because it may have a
     * password.
     */
    public static Optional<String> problem(String url) {
        return ORIGIN.matcher(url).matches()
                ? Optional.empty()
                : Optional.of(
                        "DAO_PUBLIC_URL must be like https://vote.example.org, without a path, query, fragment or"
                                + " user name. The platform works only at the root of a host, so links in mails"
                                + " would not open. Remove those parts, and give the platform a host name of its"
                                + " own, such as a subdomain");
    }

    /** Whether only the machine itself can open the address, as in a trial. */
    static boolean isLocal(String url) {
        return LOCAL.matcher(url).matches();
    }
}
