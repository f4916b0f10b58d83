/**
 * The records of a vote: the entries of the electorate, the ballots with their receipts, and the
 * result. Each has one canonical text, which is hashed. All programs that write, show or check
 * records use these texts.
 */
@NullMarked
package com.rechain.dao.tally.record;

import org.jspecify.annotations.NullMarked;
