/**
 * Interfaces that other features implement to act when an account is closed or merged, or when it
 * confirms an email address. They let accounts call features that depend on accounts.
 */
@NullMarked
package com.rechain.dao.user.identity.account.extension;

import org.jspecify.annotations.NullMarked;
