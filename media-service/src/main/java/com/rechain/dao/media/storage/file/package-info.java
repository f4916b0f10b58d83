/**
 * The files that are stored: {@link com.rechain.dao.media.storage.file.FileCatalogue} changes them,
 * {@link com.rechain.dao.media.storage.file.ReadableFiles} finds what can be read, and {@link
 * com.rechain.dao.media.storage.file.StorageQuotas} limits how much people and spaces can store.
 */
@NullMarked
package com.rechain.dao.media.storage.file;

import org.jspecify.annotations.NullMarked;
