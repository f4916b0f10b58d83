/**
 * Lets members and officers act at random against the real services. {@code Chooser} draws a step,
 * {@code act} sends it, {@code model} says what must follow, and {@code check} compares that with
 * pages, mails and archives. After a failure, {@code Shrinker} looks for a shorter list of steps.
 */
@NullMarked
package com.rechain.dao.e2e.simulation;

import org.jspecify.annotations.NullMarked;
