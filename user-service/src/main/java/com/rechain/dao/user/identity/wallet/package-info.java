/**
 * Sign-in with a wallet (EIP-4361). {@link
 * com.rechain.dao.user.identity.wallet.WalletSignInMessages} builds the text to sign and validates
 * it later. {@link com.rechain.dao.user.identity.wallet.WalletSignIns} verifies the signature by
 * key recovery or by calling the wallet's contract, and signs in to the account whose id is derived
 * from chain and wallet address.
 *
 * <p>Such an account has no other sign-in method: it owns no email address, cannot get a
 * credential, and {@link com.rechain.dao.user.identity.session.SessionService#start} refuses its
 * id.
 */
@NullMarked
package com.rechain.dao.user.identity.wallet;

import org.jspecify.annotations.NullMarked;
