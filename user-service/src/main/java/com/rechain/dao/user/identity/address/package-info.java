/**
 * Verifying an email address. {@link com.rechain.dao.user.identity.address.EmailConfirmationMails}
 * mails a link to it, and {@link com.rechain.dao.user.identity.address.ConfirmAddressAction} gives
 * the address to the account whose link was used. Until then the address is not trusted. {@link
 * com.rechain.dao.user.identity.address.change} replaces an address.
 */
@NullMarked
package com.rechain.dao.user.identity.address;

import org.jspecify.annotations.NullMarked;
