/** Code common to all encoders: their interface, picture sizes and the average colour. */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.encoder;

import org.jspecify.annotations.NullMarked;
