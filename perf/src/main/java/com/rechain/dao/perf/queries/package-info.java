/**
 * {@code ./dao perf queries}: runs every statement of the services on the data of the running
 * platform.
 *
 * <p>{@link StatementCatalogue} reads the statements that the integration tests recorded. {@code
 * ParameterBinder} chooses parameters that match stored rows, {@code StatementRun} gets the plan
 * and runs the statement, {@code QueryPlan} finds problems in the plan, and {@code AllowedPlans}
 * lists accepted ones with reasons. {@link SmallTables} finds tables whose plans say nothing,
 * because they have too few rows.
 */
@NullMarked
package com.rechain.dao.perf.queries;

import org.jspecify.annotations.NullMarked;
