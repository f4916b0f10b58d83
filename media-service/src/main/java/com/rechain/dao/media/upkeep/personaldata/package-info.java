/** Exports and deletes the personal data that this service stores. */
@NullMarked
package com.rechain.dao.media.upkeep.personaldata;

import org.jspecify.annotations.NullMarked;
