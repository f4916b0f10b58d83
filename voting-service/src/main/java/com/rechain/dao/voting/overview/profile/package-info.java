/**
 * Lists the ballots of one voter in one space, for a delegate's profile. It shows only choices that
 * are also visible in each vote's list of ballots.
 */
@NullMarked
package com.rechain.dao.voting.overview.profile;

import org.jspecify.annotations.NullMarked;
