/** Decides who may see a proposal or the proposals of a space, and responds to other callers. */
@NullMarked
package com.rechain.dao.proposal.proposal.access;

import org.jspecify.annotations.NullMarked;
