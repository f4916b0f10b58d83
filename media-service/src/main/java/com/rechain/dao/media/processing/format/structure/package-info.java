/**
 * Reads the structure of files without decoding them: a picture's size, whether it is complete, and
 * whether it is a polyglot. All classes read memory-mapped files, so they need little memory.
 */
@NullMarked
package com.rechain.dao.media.processing.format.structure;

import org.jspecify.annotations.NullMarked;
