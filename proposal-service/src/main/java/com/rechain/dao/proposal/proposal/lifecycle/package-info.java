/**
 * Shared parts of publishing, signing, stopping and voting: permissions, the transaction under the
 * proposal's lock, the HTTP responses for its outcomes, the events and the metric.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle;

import org.jspecify.annotations.NullMarked;
