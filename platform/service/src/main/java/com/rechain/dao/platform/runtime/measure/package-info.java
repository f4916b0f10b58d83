/** Metrics that no framework provides: database statements, their errors, and timeouts. */
@NullMarked
package com.rechain.dao.platform.runtime.measure;

import org.jspecify.annotations.NullMarked;
