/**
 * {@code ./dao perf seed}: fills a platform with millions of rows in minutes.
 *
 * <p>{@code layout} computes the data from the sizes and a seed. {@code rows} writes it straight
 * into the schemas, with each service's own account and in large inserts. It also writes the rows
 * that event consumers would create, so no events are sent. Hashes and tallies come from the module
 * {@code tally}, which the services use too; {@link com.rechain.dao.perf.check.DataChecks} verifies
 * the result.
 *
 * <p>All other tables only need volume, so that their query plans can be checked. {@link
 * com.rechain.dao.perf.seed.rows.TemplateRows} fills them from one insert each.
 */
@NullMarked
package com.rechain.dao.perf.seed;

import org.jspecify.annotations.NullMarked;
