/** Voting and publishing rights in a space: electorates, delegations and publishing checks. */
@NullMarked
package com.rechain.dao.user.spaces.voting;

import org.jspecify.annotations.NullMarked;
