package com.rechain.dao.user.identity.contact;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A user's contact details.
 *
 * @param address the confirmed email address, or the shared one of a member without their own;
 *     otherwise null
 */
public record ContactView(
        UUID id,
        @Nullable String address,
        @Nullable String locale,
        @Nullable String timeZone,
        String displayName,
        String handle,
        boolean shared,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String walletAddress) {}
