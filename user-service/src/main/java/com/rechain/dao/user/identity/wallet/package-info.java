/**
 * Sign-in with a wallet (EIP-4361). {@link com.rechain.dao.user.identity.wallet.SignInMessages}
 * writes the text to sign and recognizes it later. {@link
 * com.rechain.dao.user.identity.wallet.WalletSignIns} recovers the key, or else asks the contract
 * at the address, and opens the account whose id follows from chain and address.
 *
 * <p>No other sign-in reaches such an account: it owns no e-mail address, cannot get a credential,
 * and {@link com.rechain.dao.user.identity.session.SessionService#start} refuses its id.
 */
@NullMarked
package com.rechain.dao.user.identity.wallet;

import org.jspecify.annotations.NullMarked;
