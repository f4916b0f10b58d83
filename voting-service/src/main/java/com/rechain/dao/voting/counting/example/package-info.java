/**
 * Shows each voting system in the API's description, by a small vote that is counted when the
 * service is built.
 */
@NullMarked
package com.rechain.dao.voting.counting.example;

import org.jspecify.annotations.NullMarked;
