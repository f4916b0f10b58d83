/**
 * What a secret vote stores, and the server's keys. {@link
 * com.rechain.dao.voting.secret.election.ElectionSetup} makes the election while the electorate is frozen,
 * {@code ballot.secret} checks ballots, and {@code result.secret} decrypts the totals. The reasons
 * are in docs/adr/0080-hold-secret-votes-as-belenios-elections.md.
 */
@NullMarked
package com.rechain.dao.voting.secret;

import org.jspecify.annotations.NullMarked;
