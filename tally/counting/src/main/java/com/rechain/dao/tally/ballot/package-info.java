/**
 * The choices of voters, and how ballots are added up. A {@link
 * com.rechain.dao.tally.ballot.Choice} is the valid content of a ballot. A {@link
 * com.rechain.dao.tally.ballot.Tally} adds up the weight of many ballots; each voting system uses
 * the kind of tally that it needs.
 */
@NullMarked
package com.rechain.dao.tally.ballot;

import org.jspecify.annotations.NullMarked;
