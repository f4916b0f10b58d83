/**
 * Reads logs and balances from the nodes, in the background.
 *
 * <p>{@code ReadingScheduler} leases due readings. {@code ReadingWorker} gives one a turn of a few
 * seconds, and stores how it ended. {@code ReadingSteps} does the work: it finds the block, scans
 * the logs up to it, reads the balances page by page, and compares their sum with the supply. Each
 * step commits its progress, so memory holds one page, and a crash loses one step.
 */
@NullMarked
package com.rechain.dao.user.chain.reader;

import org.jspecify.annotations.NullMarked;
