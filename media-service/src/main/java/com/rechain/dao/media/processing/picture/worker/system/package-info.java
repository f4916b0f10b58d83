/** Functions of C that the process calls: those that limit its rights, and libraries by name. */
@NullMarked
package com.rechain.dao.media.processing.picture.worker.system;

import org.jspecify.annotations.NullMarked;
