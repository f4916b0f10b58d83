/** Fetches published proposals, their titles and their authors from proposal-service. */
@NullMarked
package com.rechain.dao.voting.box.proposal;

import org.jspecify.annotations.NullMarked;
