/** Has other parties' servers cosign the public log's checkpoints, following C2SP tlog-witness. */
@NullMarked
package com.rechain.dao.voting.log.witness;

import org.jspecify.annotations.NullMarked;
