/**
 * The group Ed25519 as Belenios writes it, ElGamal encryption in it, and the proofs. Only {@link
 * com.rechain.dao.tally.secret.group.Point} knows the library.
 */
@NullMarked
package com.rechain.dao.tally.secret.group;

import org.jspecify.annotations.NullMarked;
