/** Provides an OpenAPI example of each voting system: a small vote, counted at build time. */
@NullMarked
package com.rechain.dao.voting.counting.example;

import org.jspecify.annotations.NullMarked;
