/**
 * MySQL with its replica, Redis and Kafka for integration tests, started by Testcontainers. The
 * groups of tests in one lane of {@code ./dao test} use the same servers, one after the other.
 */
@NullMarked
package com.rechain.dao.test.backing.container;

import org.jspecify.annotations.NullMarked;
