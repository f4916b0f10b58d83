/** Scans received files for viruses, if a scanner is configured. */
@NullMarked
package com.rechain.dao.media.processing.virus;

import org.jspecify.annotations.NullMarked;
