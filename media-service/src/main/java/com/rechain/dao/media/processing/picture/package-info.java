/**
 * Re-encodes pictures in several widths. The package {@code pool} manages the processes that do it,
 * and {@code worker} is the code that runs in them.
 */
@NullMarked
package com.rechain.dao.media.processing.picture;

import org.jspecify.annotations.NullMarked;
