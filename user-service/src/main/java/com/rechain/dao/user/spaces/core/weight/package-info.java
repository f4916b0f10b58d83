/**
 * The ledger of voting weights. It has a checkpoint for each change of a member's weight, so any
 * member's weight can be read for any instant. {@link
 * com.rechain.dao.user.spaces.core.weight.WeightLedger} also provides the roster lock, which every
 * change to the members of a space must hold.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.weight;

import org.jspecify.annotations.NullMarked;
