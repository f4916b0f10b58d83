package com.rechain.dao.user.operator.account;

import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A filter for accounts. All conditions must hold; null ones are ignored.
 *
 * @param handle the whole handle, case-insensitive
 * @param email the whole email address, in any spelling
 * @param wallet a wallet address on any chain, case-insensitive
 */
record AccountFilter(
        @Nullable UUID id,
        @Nullable String handle,
        @Nullable String email,
        @Nullable String wallet,
        @Nullable AccountStatus status) {}
