/**
 * Decides which kind a space is: its weights come from its members or from an ERC-20 token.
 *
 * <p>{@link com.rechain.dao.user.spaces.core.kind.SpaceKinds} makes the decision. A feature that
 * differs by kind declares a {@link com.rechain.dao.user.spaces.core.kind.KindSpecific} interface,
 * injects all its implementations, and calls {@code space.kind().select(implementations)}. The
 * implementations for token spaces are in {@code spaces.token}, which no other package imports.
 */
@NullMarked
package com.rechain.dao.user.spaces.core.kind;

import org.jspecify.annotations.NullMarked;
