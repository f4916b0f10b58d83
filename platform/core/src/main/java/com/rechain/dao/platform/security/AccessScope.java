package com.rechain.dao.platform.security;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The permissions of an access token. API tokens (of programs) have fewer than users. */
public enum AccessScope {
    /** A program that reads what its owner can read. */
    READ,
    /** A program that may also cast and withdraw ballots. */
    VOTE,
    /**
     * A program that may do everything, except change the account itself or act as an operator of
     * the platform.
     */
    MANAGE,
    /** The user of a link from a mail, who takes part in one vote or one meeting. */
    BALLOT,
    /** A signed-in person, without restrictions. */
    ALL;

    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final Pattern ANY_BALLOT =
            Pattern.compile("/api/v1/proposals/[^/]+/ballot(/.*)?");
    // Paths that programs may not use. They manage sessions, the password, the mail address and
    // program tokens, or export all personal data. Operator routes are included so that a token
    // gains no power when its owner becomes an operator, and letter codes because they would let a
    // program vote for members.
    private static final Pattern PEOPLE_ONLY =
            Pattern.compile(
                    "/api/v1/(auth|users/me/(data|email|identities|tokens)|operator|spaces/[^/]+/meetings/[^/]+/letter-codes)(/.*)?");
    // Responses with secrets, which allow signing webhooks or letting people into a space.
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
        if (PEOPLE_ONLY.matcher(path).matches()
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

    /** Decodes a path, and strips matrix parameters and extra slashes, as routing does. */
    static String asRouted(String path) {
        String decoded = URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
        return IGNORED.matcher(decoded).replaceAll("");
    }
}
