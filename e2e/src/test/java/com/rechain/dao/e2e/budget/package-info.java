/**
 * Counts what a request makes the whole platform do. {@link com.rechain.dao.e2e.budget.WorkCounter}
 * asks the databases, Redis and the services, and {@code BudgetIT} holds the budgets.
 */
@NullMarked
package com.rechain.dao.e2e.budget;

import org.jspecify.annotations.NullMarked;
