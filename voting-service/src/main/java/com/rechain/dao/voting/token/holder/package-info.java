/**
 * The standing of a wallet in a vote of token holders: its weight and delegate, or why it has no
 * vote.
 */
@NullMarked
package com.rechain.dao.voting.token.holder;

import org.jspecify.annotations.NullMarked;
