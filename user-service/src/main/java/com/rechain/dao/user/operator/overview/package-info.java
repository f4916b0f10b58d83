/** The totals of the platform and the state of its chains, for operators. */
@NullMarked
package com.rechain.dao.user.operator.overview;

import org.jspecify.annotations.NullMarked;
