/** The storage backends for uploaded files: a folder or an S3 bucket. */
@NullMarked
package com.rechain.dao.media.storage.store;

import org.jspecify.annotations.NullMarked;
