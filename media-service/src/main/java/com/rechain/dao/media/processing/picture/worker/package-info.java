/**
 * The process that decodes pictures. It has no settings, no secrets and no files: it reads pictures
 * from stdin and writes the results to stdout. It may crash or be killed at any time.
 *
 * <p>{@link com.rechain.dao.media.processing.picture.worker.PictureWorker} is its main class. It
 * first drops the process's privileges ({@code system}). Then it passes each request to an {@code
 * encoder}: {@code vips} if libvips is installed, otherwise {@code imageio}. The code depends only
 * on the JDK, except that {@code imageio} also needs a WebP encoder.
 */
@NullMarked
package com.rechain.dao.media.processing.picture.worker;

import org.jspecify.annotations.NullMarked;
