/**
 * Lists the ballots of one voter in one space, for the profile of a delegate. It shows only choices
 * that the lists of ballots of those votes show too.
 */
@NullMarked
package com.rechain.dao.voting.overview.profile;

import org.jspecify.annotations.NullMarked;
