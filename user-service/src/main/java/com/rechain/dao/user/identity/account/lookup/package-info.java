/**
 * The private and public views of accounts. {@link
 * com.rechain.dao.user.identity.account.lookup.AccountReads} reads them from the replica.
 */
@NullMarked
package com.rechain.dao.user.identity.account.lookup;

import org.jspecify.annotations.NullMarked;
