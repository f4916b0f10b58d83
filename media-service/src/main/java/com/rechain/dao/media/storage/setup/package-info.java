/** Creates the storage and the encoder that the configuration names. */
@NullMarked
package com.rechain.dao.media.storage.setup;

import org.jspecify.annotations.NullMarked;
