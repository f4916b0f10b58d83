/** Signing a proposal. Some spaces require other members' signatures before the vote. */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.signing;

import org.jspecify.annotations.NullMarked;
