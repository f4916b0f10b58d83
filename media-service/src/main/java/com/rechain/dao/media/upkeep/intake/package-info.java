/** Applies the events of the other services. */
@NullMarked
package com.rechain.dao.media.upkeep.intake;

import org.jspecify.annotations.NullMarked;
