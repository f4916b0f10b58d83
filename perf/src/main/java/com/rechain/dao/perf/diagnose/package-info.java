/**
 * {@code ./dao perf diagnose}: names the bottleneck of a run.
 *
 * <p>{@code figure} turns the recorded metrics into figures per request and per second. Each {@code
 * rule} compares a few of them with those of a healthy run and reports a finding with its {@code
 * cause}. {@link Diagnosis} separates root causes from their consequences and ranks them.
 */
@NullMarked
package com.rechain.dao.perf.diagnose;

import org.jspecify.annotations.NullMarked;
