/**
 * The group Ed25519 as Belenios writes it, ElGamal encryption in it, and the zero-knowledge proofs.
 * {@link com.rechain.dao.tally.secret.group.Point} hides the curve library from other packages.
 */
@NullMarked
package com.rechain.dao.tally.secret.group;

import org.jspecify.annotations.NullMarked;
