/**
 * Reads Ethereum and compatible chains, for the services and the verifier alike. This package has
 * addresses and encodings. {@code node} calls the nodes and finds blocks, {@code token} finds the
 * holders of an ERC-20 token and reads their balances, and {@code signature} checks what wallets
 * sign. No class here holds a private key or sends a transaction.
 */
@NullMarked
package com.rechain.dao.tally.chain;

import org.jspecify.annotations.NullMarked;
