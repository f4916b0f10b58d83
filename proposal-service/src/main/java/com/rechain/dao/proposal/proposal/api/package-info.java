/**
 * Shared parts of the proposal routes: the proposal in responses, and the parsing of {@code
 * If-Match}, {@code limit} and required texts.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.api;

import org.jspecify.annotations.NullMarked;
