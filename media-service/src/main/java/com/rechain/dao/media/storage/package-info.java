/**
 * Stores files: their content in a folder or bucket, and their metadata and spaces in the database.
 */
@NullMarked
package com.rechain.dao.media.storage;

import org.jspecify.annotations.NullMarked;
