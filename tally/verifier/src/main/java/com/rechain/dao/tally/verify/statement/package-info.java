/**
 * The summary that the verifier prints for each vote. A {@link
 * com.rechain.dao.tally.verify.statement.Statement} says what a vote asked, how it ended, and whom
 * you must trust for each part of its weight. It compares each such {@link
 * com.rechain.dao.tally.verify.statement.Share} with the {@link
 * com.rechain.dao.tally.verify.statement.Margin}. The web app does the same in {@code
 * audit/statement}, and {@code VerifiersAgreeIT} compares the two.
 */
@NullMarked
package com.rechain.dao.tally.verify.statement;

import org.jspecify.annotations.NullMarked;
