/**
 * Encodes pictures with the JDK. {@code ImageIoDecoder} decodes the largest size into a {@code
 * PixelBuffer}, and {@code ImageIoEncoder} shrinks and encodes it.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.imageio;

import org.jspecify.annotations.NullMarked;
