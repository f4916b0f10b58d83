/**
 * The content of files in the storage. It is written before the row of its file. Until that row is
 * there, it is on the list of what {@link com.rechain.dao.media.storage.content.DiscardedContents}
 * deletes, so that a crash leaves nothing behind.
 */
@NullMarked
package com.rechain.dao.media.storage.content;

import org.jspecify.annotations.NullMarked;
