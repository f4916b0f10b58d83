/** What all encoders share: their contract, the sizes of pictures and their average colour. */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.encoder;

import org.jspecify.annotations.NullMarked;
