/**
 * The holders of the key: the server alone, or with a group of which some are enough (Pedersen).
 * The members of a group make its key together in three rounds, and none of them ever has all of
 * it.
 */
@NullMarked
package com.rechain.dao.tally.secret.trustee;

import org.jspecify.annotations.NullMarked;
