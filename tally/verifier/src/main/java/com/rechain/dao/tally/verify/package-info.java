/**
 * {@code ./dao verify}: checks the archive of a vote without trusting the platform. {@link
 * com.rechain.dao.tally.verify.Verification} names the steps, and the package {@link
 * com.rechain.dao.tally.verify.check} has one class for each.
 */
@NullMarked
package com.rechain.dao.tally.verify;

import org.jspecify.annotations.NullMarked;
