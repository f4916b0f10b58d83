/** Has checkpoints cosigned by witnesses, as C2SP tlog-witness describes it. */
@NullMarked
package com.rechain.dao.voting.log.witness;

import org.jspecify.annotations.NullMarked;
