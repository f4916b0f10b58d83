package com.rechain.dao.edge.security;

import java.util.List;

/**
 * The secrets by which the load balancer recognises our distribution.
 *
 * @param first the current secret
 * @param second a second valid secret during a rotation, otherwise the same as {@code first}
 * @param distinct the valid secrets without duplicates
 */
public record OriginSecrets(String first, String second, List<String> distinct) {
    /** The header that contains the secret. */
    public static final String HEADER = "X-Origin-Verify";

    /** The pattern of a secret. It excludes the load balancer's wildcard characters. */
    public static final String FORM = "[A-Za-z0-9]{32,128}";
}
