/** Casts, previews and lists ballots over HTTP. */
@NullMarked
package com.rechain.dao.voting.casting;

import org.jspecify.annotations.NullMarked;
