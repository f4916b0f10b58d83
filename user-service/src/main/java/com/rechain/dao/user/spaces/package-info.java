/**
 * Spaces and who decides in them: members, invitations, weights, delegations and electorates.
 *
 * <p>{@link com.rechain.dao.user.spaces.core.space.SpaceResource} creates a space. People join it
 * at once ({@link com.rechain.dao.user.spaces.members.membership}), by a request ({@link
 * com.rechain.dao.user.spaces.members.joining}) or by an {@link
 * com.rechain.dao.user.spaces.members.invitation invitation}. The {@link
 * com.rechain.dao.user.spaces.core.roster roster} stores them, and each change of a member's weight
 * is a checkpoint in the {@link com.rechain.dao.user.spaces.core.weight.WeightLedger}. Members hand
 * weight to others by a {@link com.rechain.dao.user.spaces.voting.delegation delegation}.
 *
 * <p>When a vote starts, voting-service fetches the weights at that instant from {@link
 * com.rechain.dao.user.spaces.voting.electorate}, and the delegations from {@link
 * com.rechain.dao.user.spaces.voting.delegation.export}. When a proposal has passed, {@link
 * com.rechain.dao.user.spaces.governance.execution} changes the roles and {@link
 * com.rechain.dao.user.spaces.governance.settings settings} that it has decided.
 *
 * <p>{@link com.rechain.dao.user.spaces.core.kind} decides whether weights come from members or
 * from an ERC-20 token. The code for token spaces is in {@code token}, and that for meetings in
 * {@code meeting}. No other package imports these two.
 */
@NullMarked
package com.rechain.dao.user.spaces;

import org.jspecify.annotations.NullMarked;
