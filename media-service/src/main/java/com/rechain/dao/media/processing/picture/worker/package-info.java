/**
 * The process that decodes pictures. It has no settings, no secrets and no files: pictures come on
 * its input, and what it makes of them goes to its output. It may crash or be killed at any time.
 *
 * <p>{@link com.rechain.dao.media.processing.picture.worker.PictureWorker} is its main class. It
 * first takes rights from the process ({@code system}). Then it reads requests, and an {@code
 * encoder} answers them: that of {@code vips} where libvips is installed, otherwise that of {@code
 * imageio}. All of it uses nothing but the JDK, and {@code imageio} the WebP encoder.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker;

import org.jspecify.annotations.NullMarked;
