/**
 * Members without an email address of their own. Each has an account that cannot sign in and
 * belongs to one space, so weights, electorates and ballots treat them like all members. Their
 * mails go to an address that they share, if there is one. Uploaded lists identify them by name,
 * which {@link com.rechain.dao.user.spaces.imports.addressless.AddresslessMatches} matches.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.addressless;

import org.jspecify.annotations.NullMarked;
