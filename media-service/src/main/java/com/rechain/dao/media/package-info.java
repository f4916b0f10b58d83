/**
 * media-service: accepts uploads of pictures and documents, and serves them.
 *
 * <p>A file arrives at {@link com.rechain.dao.media.upload.UploadResource}, whole or in parts.
 * {@link com.rechain.dao.media.upload.UploadService} checks its type, re-encodes pictures, and
 * stores the result: the content in the {@link com.rechain.dao.media.storage.store storage}, and a
 * row in the table {@code file}. The key of a file is derived from its content and its place, so
 * the same file in the same space is stored once.
 *
 * <p>{@link com.rechain.dao.media.delivery.serving} serves {@code /images} and {@code /files}.
 * Files of private spaces need a signature, which members get from {@link
 * com.rechain.dao.media.delivery.address}.
 *
 * <p>{@link com.rechain.dao.media.upkeep.unused} asks the other services which files they refer to,
 * and removes unreferenced ones. {@link com.rechain.dao.media.upkeep.removal} removes files on
 * moderators' orders. {@link com.rechain.dao.media.upkeep.intake} applies the events of the other
 * services.
 *
 * <p>{@link com.rechain.dao.media.pdf} typesets the minutes of votes.
 */
@NullMarked
package com.rechain.dao.media;

import org.jspecify.annotations.NullMarked;
