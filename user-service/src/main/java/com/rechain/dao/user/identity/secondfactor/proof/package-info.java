/**
 * Proofs of authentication. {@link com.rechain.dao.user.identity.secondfactor.proof.RecentSignIn}
 * guards changes of sign-in methods. {@link
 * com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens} issues the challenges and tickets
 * of a sign-in.
 */
@NullMarked
package com.rechain.dao.user.identity.secondfactor.proof;

import org.jspecify.annotations.NullMarked;
