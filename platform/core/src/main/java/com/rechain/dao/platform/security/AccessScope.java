package com.rechain.dao.platform.security;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the holder of an access token may do. Programs may do less than people. */
public enum AccessScope {
    /** A program that reads what its owner can read. */
    READ,
    /** A program that also votes, and takes votes back. */
    VOTE,
    /**
     * A program that does everything but change the account itself, or what only operators of the
     * platform may do.
     */
    MANAGE,
    /** The holder of a personal link, who takes part in one vote or one meeting. */
    BALLOT,
    /** The person. */
    ALL;

    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final Pattern ANY_BALLOT =
            Pattern.compile("/api/v1/proposals/[^/]+/ballot(/.*)?");
    // Sessions, the password, the address, the tokens of programs, all data as one archive; and the
    // whole platform: a token that was made for one space must not get power over all when its
    // owner is appointed. The codes of letters would let a program vote for members.
    private static final Pattern FOR_PEOPLE =
            Pattern.compile(
                    "/api/v1/(auth|users/me/(data|email|identities|tokens)|operator|spaces/[^/]+/meetings/[^/]+/letter-codes)(/.*)?");
    // What these tell is enough to sign webhooks, or to let people into a space.
    private static final Pattern SECRETS =
            Pattern.compile("/api/v1/(proposals/webhook-key|spaces/[^/]+/invitations)(/.*)?");
    private static final Pattern IGNORED = Pattern.compile(";[^/]*|/+(?=/)|/+$");
    private static final String PROFILE = "/api/v1/users/me";

    /** The scope of a program's token; empty if {@code claim} names none. */
    static Optional<AccessScope> ofProgram(@Nullable String claim) {
        return Stream.of(READ, VOTE, MANAGE)
                .filter(scope -> scope.name().toLowerCase(Locale.ROOT).equals(claim))
                .findFirst();
    }

    /** Whether this scope covers a request. {@link #BALLOT} covers none by itself. */
    public boolean covers(String method, String requestPath) {
        if (this == ALL) {
            return true;
        }
        String path = asRouted(requestPath);
        if (FOR_PEOPLE.matcher(path).matches()
                || (method.equals("DELETE") && path.equals(PROFILE))) {
            return false;
        }
        boolean reads = READS.contains(method) && !SECRETS.matcher(path).matches();
        return switch (this) {
            case READ -> reads;
            case VOTE -> reads || ANY_BALLOT.matcher(path).matches();
            case BALLOT -> false;
            case MANAGE, ALL -> true;
        };
    }

    /** The path without what routing ignores: parameters, repeated slashes and the last one. */
    static String asRouted(String path) {
        String decoded = URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
        return IGNORED.matcher(decoded).replaceAll("");
    }
}
