/** The proposals behind the votes of meetings. Only this part of meetings uses the entity. */
@NullMarked
package com.rechain.dao.proposal.proposal.lifecycle.meeting;

import org.jspecify.annotations.NullMarked;
