package com.rechain.dao.media.processing.picture.pool;

import java.time.Duration;

/**
 * The settings of the processes that decode pictures.
 *
 * @param processes how many pictures are decoded at the same time
 * @param limit the timeout for one picture
 * @param patience how long a picture waits for a free process
 * @param megabytes how much memory a process may allocate. A progressive JPEG of 40 million pixels
 *     needs about 500.
 * @param hasVips whether libvips is used where it is installed
 */
public record DecoderSettings(
        int processes, Duration limit, Duration patience, int megabytes, boolean hasVips) {}
