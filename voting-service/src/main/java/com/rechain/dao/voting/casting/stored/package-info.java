/** Shows stored ballots: the list of a vote, and the caller's own with their receipts. */
@NullMarked
package com.rechain.dao.voting.casting.stored;

import org.jspecify.annotations.NullMarked;
