/**
 * The backing servers in containers, with the images of production: MySQL with a replica, Redis and
 * Kafka. {@link ContainerBacking} starts them for tests through Testcontainers. For {@code ./dao
 * up} it needs only the program {@code docker}, so it works with whatever engine that program is
 * set up for.
 */
@NullMarked
package com.rechain.dao.devstack.container;

import org.jspecify.annotations.NullMarked;
