package com.rechain.dao.media.processing.picture.pool;

import java.time.Duration;

/**
 * The settings of the processes that decode pictures.
 *
 * @param processes how many pictures are decoded at the same time
 * @param timeout the timeout for one picture
 * @param maxWait how long a picture waits for a free process
 * @param megabytes how much memory a process may allocate. A progressive JPEG of 40 million pixels
 *     needs about 500.
 * @param usesVips whether libvips is used where it is installed
 */
public record DecoderSettings(
        int processes, Duration timeout, Duration maxWait, int megabytes, boolean usesVips) {}
