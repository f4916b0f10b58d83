@NullMarked
package com.rechain.dao.media.format;

import org.jspecify.annotations.NullMarked;
