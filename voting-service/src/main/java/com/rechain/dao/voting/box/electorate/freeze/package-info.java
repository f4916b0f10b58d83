/**
 * Freezes an electorate when its vote starts. {@code ElectorateFreezer} takes the {@code lease},
 * and decides after a failure whether the vote waits or is canceled. {@code ElectorateWriter}
 * stores the entries and flows of a {@code source}, and opens the box in its last transaction, so a
 * partial electorate is never used.
 */
@NullMarked
package com.rechain.dao.voting.box.electorate.freeze;

import org.jspecify.annotations.NullMarked;
