/**
 * Encodes pictures with libvips. {@code VipsDecoder} makes the largest one, {@code VipsEncoder}
 * shrinks and saves it, and {@code VipsImage} has the functions of libvips that both need.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.vips;

import org.jspecify.annotations.NullMarked;
