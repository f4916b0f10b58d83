/**
 * Encodes pictures with the JDK. {@code ImageIoDecoder} makes the largest one as {@code
 * PixelBuffer}, and {@code ImageIoEncoder} shrinks and saves it.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.imageio;

import org.jspecify.annotations.NullMarked;
