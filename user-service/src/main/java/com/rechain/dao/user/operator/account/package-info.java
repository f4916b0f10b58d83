/**
 * Accounts as operators see them. {@link com.rechain.dao.user.operator.account.Suspensions}
 * suspends and restores them, and stores the reason, which the user sees when signing in.
 */
@NullMarked
package com.rechain.dao.user.operator.account;

import org.jspecify.annotations.NullMarked;
