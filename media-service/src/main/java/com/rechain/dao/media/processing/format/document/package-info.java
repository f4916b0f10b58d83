/**
 * Detects the type of a document, and refuses documents with macros, scripts or programs. Documents
 * are stored as they are and only ever downloaded, so these checks protect the people who open
 * them, not the platform (ADR 0054).
 */
@NullMarked
package com.rechain.dao.media.processing.format.document;

import org.jspecify.annotations.NullMarked;
