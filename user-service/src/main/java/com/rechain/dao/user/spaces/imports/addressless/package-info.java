/**
 * Members without an address of their own. Each has an account that cannot sign in and belongs to
 * one space, so weights, electorates and ballots treat them like all members. Their mails go to an
 * address that they share, if there is one. Lists name them by their names, which {@link
 * com.rechain.dao.user.spaces.imports.addressless.AddresslessLines} matches.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.addressless;

import org.jspecify.annotations.NullMarked;
