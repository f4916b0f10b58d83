/**
 * Tools that measure, watch, fill, check and diagnose a platform: {@code ./dao perf} ({@link
 * com.rechain.dao.perf.cli.Perf}) and {@code ./dao bench} ({@link
 * com.rechain.dao.perf.bench.Bench}). A "figure" is a measured value, and a "peer" is the baseline
 * it is compared with.
 *
 * <p>Shared by all commands: {@code platform} starts or finds the platform, {@code load} sends
 * requests at a fixed rate, {@code workload} defines the requests, {@code measure} reads the CPU
 * and memory use of processes, {@code observe} records all metrics once a second, {@code compare}
 * compares two results, and {@code fault} injects faults.
 *
 * <p>Benchmarks and load tests: {@code bench} compares figures with peers such as nginx ({@code
 * peer}); {@code lab} runs the tests of {@code scenario} with k6, Artillery and JMeter; {@code
 * pools} measures connection pools; {@code verify} tests whether one set of runs is better than
 * another.
 *
 * <p>Analysis: {@code diagnose} names the bottleneck of a run, {@code capacity} plans with queueing
 * laws ({@code model}).
 *
 * <p>Faults: {@code chaos} checks that no vote is lost under them, and {@code plant} that the
 * diagnosis names them.
 *
 * <p>Data: {@code seed} fills the databases, {@code queries} tries the services' statements on
 * them, and {@code check} verifies them.
 */
@NullMarked
package com.rechain.dao.perf;

import org.jspecify.annotations.NullMarked;
