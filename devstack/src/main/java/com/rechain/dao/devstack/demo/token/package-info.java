/**
 * The demo of {@code ./dao up --chain}. {@link
 * com.rechain.dao.devstack.demo.token.DemoTokenHolders} puts a token on the chain, and {@link
 * com.rechain.dao.devstack.demo.token.TokenDemo} plays {@code token-demo.json} through the public
 * API.
 */
@NullMarked
package com.rechain.dao.devstack.demo.token;

import org.jspecify.annotations.NullMarked;
