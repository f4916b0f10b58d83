/**
 * Encodes pictures anew, in several widths. {@code pool} runs the processes of {@code worker},
 * which decode them.
 */
@NullMarked
package com.rechain.dao.media.processing.picture;

import org.jspecify.annotations.NullMarked;
