/**
 * The public data of an election, {@code UUID.bel}: a chain of events and their data in a tar file,
 * which other verifiers read too.
 */
@NullMarked
package com.rechain.dao.tally.secret.archive;

import org.jspecify.annotations.NullMarked;
