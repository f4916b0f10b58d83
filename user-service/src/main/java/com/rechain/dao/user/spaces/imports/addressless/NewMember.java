package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.core.weight.Weight;
import org.jspecify.annotations.Nullable;

/**
 * A person who becomes a member without an address.
 *
 * @param weight null for the weight that the space gives
 */
public record NewMember(
        String name,
        @Nullable Weight weight,
        @Nullable String sharedAddress,
        @Nullable String locale) {}
