/** The link by which an auditor without an account reads the archive of one vote. */
@NullMarked
package com.rechain.dao.voting.counting.archive.auditor;

import org.jspecify.annotations.NullMarked;
