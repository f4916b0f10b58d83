/**
 * Removes unused and refused files, applies the events of other services, and handles personal
 * data.
 */
@NullMarked
package com.rechain.dao.media.upkeep;

import org.jspecify.annotations.NullMarked;
