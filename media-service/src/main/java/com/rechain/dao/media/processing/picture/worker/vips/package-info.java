/**
 * Encodes pictures with libvips. {@code VipsDecoder} decodes the largest size, {@code VipsEncoder}
 * shrinks and encodes it, and {@code VipsImage} wraps the libvips functions that both need.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.vips;

import org.jspecify.annotations.NullMarked;
