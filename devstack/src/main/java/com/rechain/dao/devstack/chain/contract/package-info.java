/**
 * Tokens and contract wallets on the local chain. Their sources are in {@code
 * devstack/src/main/solidity}, with the script that compiles them.
 */
@NullMarked
package com.rechain.dao.devstack.chain.contract;

import org.jspecify.annotations.NullMarked;
