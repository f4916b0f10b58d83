/**
 * Everything that is different in a space whose weights come from an ERC-20 token.
 *
 * <p>Token holders vote with their balances, which {@code chain} reads. Members only follow the
 * space: they have roles and get notifications, and their weight in the ledger is always 0. The
 * classes here implement the {@link com.rechain.dao.user.spaces.core.kind.KindSpecific} interfaces
 * of other features and are found by CDI, so no other package imports this one.
 */
@NullMarked
package com.rechain.dao.user.spaces.token;

import org.jspecify.annotations.NullMarked;
