/**
 * Ranks the delegates of a space by the weight that members delegate to them. {@link
 * com.rechain.dao.user.spaces.voting.delegation.ranking.DelegateRankingCache} caches the rankings,
 * because computing one reads every delegation of the space.
 */
@NullMarked
package com.rechain.dao.user.spaces.voting.delegation.ranking;

import org.jspecify.annotations.NullMarked;
