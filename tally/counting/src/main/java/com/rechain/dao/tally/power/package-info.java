/**
 * Weights and their delegation. {@link com.rechain.dao.tally.power.Checkpoints} give the weight of
 * a member at an instant. {@link com.rechain.dao.tally.power.Occasion} selects the {@link
 * com.rechain.dao.tally.power.Delegation delegations} that apply to a proposal. When the electorate
 * is frozen, {@link com.rechain.dao.tally.power.Flows} follows them once and creates {@link
 * com.rechain.dao.tally.power.Flow flows}; {@link com.rechain.dao.tally.power.Apportionment}
 * divides each weight between them.
 *
 * <p>After that, only votes change anything. {@link com.rechain.dao.tally.power.Carried} calculates
 * the weight of each ballot. Every unit of weight is counted at most once, whatever the order of
 * votes.
 */
@NullMarked
package com.rechain.dao.tally.power;

import org.jspecify.annotations.NullMarked;
