/**
 * Receives files. {@link com.rechain.dao.media.upload.UploadService} checks and stores a complete
 * file. {@link com.rechain.dao.media.upload.PartialUploads} collects the parts of a resumable
 * upload, following the IETF draft "Resumable Uploads for HTTP".
 */
@NullMarked
package com.rechain.dao.media.upload;

import org.jspecify.annotations.NullMarked;
