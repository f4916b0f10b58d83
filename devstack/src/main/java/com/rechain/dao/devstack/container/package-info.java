/**
 * The backing servers in containers, with the production images: MySQL with a replica, Redis and
 * Kafka. For tests, {@link ContainerBacking} starts them through Testcontainers. For {@code ./dao
 * up} it only calls the {@code docker} CLI, so any engine that the CLI is set up for works.
 */
@NullMarked
package com.rechain.dao.devstack.container;

import org.jspecify.annotations.NullMarked;
