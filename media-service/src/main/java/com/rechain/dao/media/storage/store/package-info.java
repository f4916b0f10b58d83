/** Where uploaded files lie. */
@NullMarked
package com.rechain.dao.media.storage.store;

import org.jspecify.annotations.NullMarked;
