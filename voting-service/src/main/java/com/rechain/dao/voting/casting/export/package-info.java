/** Exports all ballots of a vote as a file. */
@NullMarked
package com.rechain.dao.voting.casting.export;

import org.jspecify.annotations.NullMarked;
