/**
 * The database transaction that stores a batch of ballots. {@link
 * com.rechain.dao.voting.casting.writer.sql.VoteTransaction} runs it: it locks and reads everything
 * that the decision needs, lets {@code decision} decide the ballots, and writes what was decided.
 * If the connection is lost during the commit, it looks up whether the ballots were stored.
 */
@NullMarked
package com.rechain.dao.voting.casting.writer.sql;

import org.jspecify.annotations.NullMarked;
