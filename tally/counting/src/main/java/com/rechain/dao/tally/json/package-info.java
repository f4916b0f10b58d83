/**
 * Reads JSON strictly and reports every broken rule with its place, writes JSON in its canonical
 * form (RFC 8785), and hashes it.
 */
@NullMarked
package com.rechain.dao.tally.json;

import org.jspecify.annotations.NullMarked;
