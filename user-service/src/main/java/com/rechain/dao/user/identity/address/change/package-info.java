/**
 * Changing the email address of an account. The new address must be confirmed first. The old
 * address is notified, with a link that undoes the change within seven days.
 */
@NullMarked
package com.rechain.dao.user.identity.address.change;

import org.jspecify.annotations.NullMarked;
