/** Consumes the events of other services. Proposal events create and cancel ballot boxes. */
@NullMarked
package com.rechain.dao.voting.box.intake;

import org.jspecify.annotations.NullMarked;
