/**
 * Shows the holders of a token space from the newest reading. Its members only follow it: they have
 * roles and get notifications, and their weight in the ledger is always 0.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.holder;

import org.jspecify.annotations.NullMarked;
