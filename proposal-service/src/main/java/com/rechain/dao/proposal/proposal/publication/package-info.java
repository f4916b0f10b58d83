/** The published form of a proposal. It is sent as an event, and to other services on request. */
@NullMarked
package com.rechain.dao.proposal.proposal.publication;

import org.jspecify.annotations.NullMarked;
