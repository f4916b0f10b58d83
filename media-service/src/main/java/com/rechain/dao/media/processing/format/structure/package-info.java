/**
 * Reads the structure of files, without decoding them: how large a picture is, whether it is
 * complete, and what else a file may be. All classes read mapped files, so they need little memory.
 */
@NullMarked
package com.rechain.dao.media.processing.format.structure;

import org.jspecify.annotations.NullMarked;
