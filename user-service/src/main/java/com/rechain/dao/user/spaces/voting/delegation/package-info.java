/**
 * Delegation of voting weight. Members choose delegates for a space, a topic or a proposal. {@link
 * com.rechain.dao.user.spaces.voting.delegation.ranking} lists the delegates of a space. At the
 * start of a vote, voting-service fetches the delegations from {@link
 * com.rechain.dao.user.spaces.voting.delegation.export}, and computes with {@link
 * com.rechain.dao.tally.power} how much weight each ballot has.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.delegation;

import org.jspecify.annotations.NullMarked;
