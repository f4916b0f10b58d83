/**
 * Calls the nodes of a chain by JSON-RPC. {@code Nodes} tries them in turn until one gives an
 * answer that its caller can read. Every failure is a {@code NodeException}, and never a default
 * value. State is read at a block's hash, so that a reorganisation cannot mix two histories.
 */
@NullMarked
package com.rechain.dao.tally.chain.node;

import org.jspecify.annotations.NullMarked;
