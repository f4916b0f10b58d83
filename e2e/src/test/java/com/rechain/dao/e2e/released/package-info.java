/**
 * Compatibility with released versions: their contracts, commands, settings and chart values still
 * exist, and accept at least the same values. Their migrations are unchanged.
 */
@NullMarked
package com.rechain.dao.e2e.released;

import org.jspecify.annotations.NullMarked;
