/**
 * Records the SQL statements that services under test issue. There are two listeners. {@link
 * com.rechain.dao.test.statement.StatementRecorder} records the prepared text and the class that
 * issued it; {@code ./dao perf queries} runs these statements with its own values. {@link
 * com.rechain.dao.test.statement.StatementLog} records the text with its values, because they
 * decide which shards a statement uses. {@link com.rechain.dao.test.statement.WrittenSql} finds the
 * SQL in the code, whether it was issued or not. {@link
 * com.rechain.dao.test.statement.StatementsWithId} collects the statements that use a given id.
 */
@NullMarked
package com.rechain.dao.test.statement;

import org.jspecify.annotations.NullMarked;
