/** Computes who attended a meeting's vote, from its electorate, the check-ins and the ballots. */
@NullMarked
package com.rechain.dao.voting.box.attendance;

import org.jspecify.annotations.NullMarked;
