/**
 * The lowest layer of a service: its activity, its event loop and its internal secret. The packages
 * below classify failures, read JSON, measure statements and check settings for production.
 */
@NullMarked
package com.rechain.dao.platform.runtime;

import org.jspecify.annotations.NullMarked;
