/**
 * The command line: it reads a file with rules and ballots, and prints the result as canonical
 * JSON. {@link com.rechain.dao.tally.cli.TallyMain} starts it, and {@link
 * com.rechain.dao.tally.cli.VoteFile} counts the ballots while it reads the file.
 *
 * <p>{@link com.rechain.dao.tally.cli.ElectionFile} does the same for the formats of other
 * programs, which have no rules. {@code BltFile}, {@code AbifFile} and {@code PrefLibFile} read
 * them, {@code ElectionFileRules} makes rules from the options, and {@code ElectionChoiceConverter}
 * fits each ballot to the voting system.
 */
@NullMarked
package com.rechain.dao.tally.cli;

import org.jspecify.annotations.NullMarked;
