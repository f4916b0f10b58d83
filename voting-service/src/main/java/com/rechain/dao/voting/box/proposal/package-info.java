/** The data of published proposals, from the events and the internal API of proposal-service. */
@NullMarked
package com.rechain.dao.voting.box.proposal;

import org.jspecify.annotations.NullMarked;
