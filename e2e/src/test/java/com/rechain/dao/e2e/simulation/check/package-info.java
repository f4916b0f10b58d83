/** Compares pages, lists, mails and archives with the model. */
@NullMarked
package com.rechain.dao.e2e.simulation.check;

import org.jspecify.annotations.NullMarked;
