/**
 * What the manual promises, in a few plain classes. They use nothing but the JDK, so that they
 * share no fault with the platform.
 */
@NullMarked
package com.rechain.dao.e2e.simulation.model;

import org.jspecify.annotations.NullMarked;
