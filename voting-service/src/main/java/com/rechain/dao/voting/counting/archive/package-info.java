/** Writes the archive of a vote, which {@code ./dao verify} checks: docs/formats/archive.md. */
@NullMarked
package com.rechain.dao.voting.counting.archive;

import org.jspecify.annotations.NullMarked;
