/** Serves stored files, and signs the URLs of private ones. */
@NullMarked
package com.rechain.dao.media.delivery;

import org.jspecify.annotations.NullMarked;
