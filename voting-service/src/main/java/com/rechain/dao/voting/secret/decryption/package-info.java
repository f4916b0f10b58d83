/**
 * Adds up the ballots of a closed secret vote, collects the partial decryptions, and decrypts the
 * totals.
 */
@NullMarked
package com.rechain.dao.voting.secret.decryption;

import org.jspecify.annotations.NullMarked;
