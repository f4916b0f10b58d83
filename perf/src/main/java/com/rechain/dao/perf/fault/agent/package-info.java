/**
 * A Java agent that inserts faults into the code of a running service. It refuses to work with a
 * database on another machine.
 */
@NullMarked
package com.rechain.dao.perf.fault.agent;

import org.jspecify.annotations.NullMarked;
