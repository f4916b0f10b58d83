/**
 * Makes a received file safe to serve: checks its format, scans it for viruses, and re-encodes
 * pictures.
 */
@NullMarked
package com.rechain.dao.media.processing;

import org.jspecify.annotations.NullMarked;
