/**
 * The platforms that commands work on. {@link TemporaryPlatform} is started for one command and
 * deleted afterwards, {@code RunningPlatform} is the one that {@code ./dao up} has started, and
 * {@code RemotePlatform} runs elsewhere.
 *
 * <p>{@link PlatformDatabases} connects to the databases with the services' accounts. {@link
 * LoadTestSpace} creates members and proposals through the public API, and {@link BallotSigner}
 * signs the ballots of token votes.
 */
@NullMarked
package com.rechain.dao.perf.platform;

import org.jspecify.annotations.NullMarked;
