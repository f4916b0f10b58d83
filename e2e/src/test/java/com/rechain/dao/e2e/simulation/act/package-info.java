/** The steps of a simulation: their requests, and what each answer means for the model. */
@NullMarked
package com.rechain.dao.e2e.simulation.act;

import org.jspecify.annotations.NullMarked;
