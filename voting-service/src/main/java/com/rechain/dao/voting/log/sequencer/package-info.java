/** Turns the queued hashes into a log: gives them positions, and signs checkpoints. */
@NullMarked
package com.rechain.dao.voting.log.sequencer;

import org.jspecify.annotations.NullMarked;
