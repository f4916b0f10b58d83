/**
 * The signed texts of the public log, in the formats of C2SP: signed-note, tlog-checkpoint,
 * tlog-cosignature and tlog-proof. This package writes and checks them, and holds no private key.
 */
@NullMarked
package com.rechain.dao.tally.note;

import org.jspecify.annotations.NullMarked;
