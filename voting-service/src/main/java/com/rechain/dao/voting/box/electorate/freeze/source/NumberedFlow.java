package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.tally.power.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A flow (an amount of delegated weight) as it is stored.
 *
 * @param number its position among all flows of the vote in {@link Flow#ORDER}, from 0
 * @param ownerAddress the owner's wallet address; null unless this is a token vote
 */
public record NumberedFlow(int number, Flow flow, @Nullable String ownerAddress) {}
