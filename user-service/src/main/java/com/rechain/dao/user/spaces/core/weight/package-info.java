/**
 * The ledger of voting weights. It has a checkpoint for each change of a member's weight, so it
 * tells the weight of every member at every instant. {@link
 * com.rechain.dao.user.spaces.core.weight.WeightLedger} also has the lock that all changes to the
 * members of a space hold.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.weight;

import org.jspecify.annotations.NullMarked;
