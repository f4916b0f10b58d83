/**
 * The checks of an archive. Each reads some of its files, adds what is wrong to the {@link
 * com.rechain.dao.tally.verify.check.Findings}, and gives the next check what it has read.
 */
@NullMarked
package com.rechain.dao.tally.verify.check;

import org.jspecify.annotations.NullMarked;
