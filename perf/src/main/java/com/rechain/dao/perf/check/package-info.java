/**
 * {@code ./dao perf check}: verifies the data of a running platform. {@link DataChecks} runs every
 * check; each recomputes derived data from the stored rows and reports a {@link CheckResult}.
 *
 * <p>{@code reconcile} checks that every write acknowledged in a load test is stored exactly once.
 */
@NullMarked
package com.rechain.dao.perf.check;

import org.jspecify.annotations.NullMarked;
