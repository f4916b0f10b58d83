package com.rechain.dao.user.operator.account;

import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Which accounts are wanted. All conditions must hold; null ones are ignored.
 *
 * @param handle the whole handle, in any case
 * @param email the whole address, in any spelling
 * @param wallet the address of a wallet on any chain, in any case
 */
record AccountFilter(
        @Nullable UUID id,
        @Nullable String handle,
        @Nullable String email,
        @Nullable String wallet,
        @Nullable AccountStatus status) {}
