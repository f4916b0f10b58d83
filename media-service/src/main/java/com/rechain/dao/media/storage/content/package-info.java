/**
 * The content of files in the storage. Content is written before the file's row. Until the row
 * exists, {@link com.rechain.dao.media.storage.content.ContentDeletionQueue} has it scheduled for
 * deletion, so that a crash leaves nothing behind.
 */
@NullMarked
package com.rechain.dao.media.storage.content;

import org.jspecify.annotations.NullMarked;
