/** Native calls of the worker: limiting its own privileges, and calling C libraries. */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.system;

import org.jspecify.annotations.NullMarked;
