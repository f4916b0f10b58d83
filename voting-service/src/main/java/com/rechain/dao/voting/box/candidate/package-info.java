/** Candidates who withdraw from an election after it was published. */
@NullMarked
package com.rechain.dao.voting.box.candidate;

import org.jspecify.annotations.NullMarked;
