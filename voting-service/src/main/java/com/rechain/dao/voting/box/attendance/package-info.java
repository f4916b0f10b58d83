/**
 * The attendance of a meeting's vote: its frozen electorate, matched with the journal and the
 * ballots.
 */
@NullMarked
package com.rechain.dao.voting.box.attendance;

import org.jspecify.annotations.NullMarked;
