/** Issues credentials to voters, and checks encrypted ballots before the writer gets them. */
@NullMarked
package com.rechain.dao.voting.secret.ballot;

import org.jspecify.annotations.NullMarked;
