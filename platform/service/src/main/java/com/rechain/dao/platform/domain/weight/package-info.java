/**
 * Weights are whole numbers of a smallest unit. {@link
 * com.rechain.dao.platform.domain.weight.WeightScale} turns them into the amounts that people read
 * and write, and {@link com.rechain.dao.platform.domain.weight.RuleAmounts} converts those in rules
 * to other decimals.
 */
@NullMarked
package com.rechain.dao.platform.domain.weight;

import org.jspecify.annotations.NullMarked;
