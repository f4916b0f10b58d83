/**
 * Reports to media-service which files a service uses, so that it deletes only the others. The
 * service keeps the references in its table {@code file_reference}: {@code subject_id} is the
 * referring entity, {@code file_hash} the hash of the file's key.
 */
@NullMarked
package com.rechain.dao.platform.domain.fileuse;

import org.jspecify.annotations.NullMarked;
