/**
 * Follows a published proposal through its vote. A scheduler announces the start. The frozen
 * electorate, a moved end and the certified result arrive as events of voting-service. A tie may be
 * followed by a runoff.
 */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.voting;

import org.jspecify.annotations.NullMarked;
