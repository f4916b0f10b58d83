/**
 * Sets up and stores the election of a secret vote: the server's keys, the credentials and the
 * encrypted ballots.
 */
@NullMarked
package com.rechain.dao.voting.secret.election;

import org.jspecify.annotations.NullMarked;
