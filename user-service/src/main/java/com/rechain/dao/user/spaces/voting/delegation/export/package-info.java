/** Exports the delegations of a space at an instant, page by page, for other services. */
@NullMarked
package com.rechain.dao.user.spaces.voting.delegation.export;

import org.jspecify.annotations.NullMarked;
