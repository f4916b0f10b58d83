/**
 * The accounts of people: changing the profile, and suspending or closing an account. Other
 * features implement {@link com.rechain.dao.user.identity.account.extension.AccountClosingStep} to
 * remove what depends on it.
 */
@NullMarked
package com.rechain.dao.user.identity.account;

import org.jspecify.annotations.NullMarked;
