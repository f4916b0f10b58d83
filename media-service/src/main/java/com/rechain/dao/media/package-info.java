/**
 * media-service: takes pictures and documents from people, and hands them out.
 *
 * <p>A file arrives at {@link com.rechain.dao.media.upload.UploadResource}, at once or in parts.
 * {@link com.rechain.dao.media.upload.Uploads} checks what it is, encodes pictures anew, and stores
 * the result: its content under a name of its own in the {@link com.rechain.dao.media.storage.store
 * storage}, and a row in the table {@code file}. The key of a file comes from its content and its
 * place, so the same file in the same space is stored once.
 *
 * <p>{@link com.rechain.dao.media.delivery.serving} answers {@code /images} and {@code /files}.
 * Files of private spaces need a signature, which members get from {@link
 * com.rechain.dao.media.delivery.address}.
 *
 * <p>{@link com.rechain.dao.media.upkeep.unused} asks the other services which files they refer to,
 * and removes those that none needs. {@link com.rechain.dao.media.upkeep.removal} removes what
 * moderators refuse. {@link com.rechain.dao.media.upkeep.intake} applies the events of the other
 * services.
 *
 * <p>{@link com.rechain.dao.media.pdf} typesets the minutes of votes.
 */
@NullMarked
package com.rechain.dao.media;

import org.jspecify.annotations.NullMarked;
