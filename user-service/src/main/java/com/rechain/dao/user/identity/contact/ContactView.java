package com.rechain.dao.user.identity.contact;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A user's contact details.
 *
 * @param address the confirmed or shared email address; null if there is neither
 * @param shared whether a member without their own address shares this one with others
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
