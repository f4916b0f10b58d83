/**
 * The trustees who hold a secret vote's key: the server alone, or with a threshold group
 * (Pedersen). A group generates its key in three rounds, and no member ever has all of it.
 */
@NullMarked
package com.rechain.dao.tally.secret.trustee;

import org.jspecify.annotations.NullMarked;
