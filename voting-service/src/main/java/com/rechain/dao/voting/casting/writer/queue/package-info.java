/**
 * The queues in front of the database. Ballots wait here for their batch, and each gets its
 * response after the commit or at its deadline.
 */
@NullMarked
package com.rechain.dao.voting.casting.writer.queue;

import org.jspecify.annotations.NullMarked;
