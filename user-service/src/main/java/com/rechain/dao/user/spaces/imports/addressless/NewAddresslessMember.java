package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.core.weight.Weight;
import org.jspecify.annotations.Nullable;

/**
 * A person who becomes a member without an email address.
 *
 * @param weight null for the space's default weight
 */
public record NewAddresslessMember(
        String name,
        @Nullable Weight weight,
        @Nullable String sharedAddress,
        @Nullable String locale) {}
