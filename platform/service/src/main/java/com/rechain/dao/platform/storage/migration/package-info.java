/**
 * Migrates the schema of a service, either as a separate task before a release, or when the service
 * starts. Under docker compose, another task creates the topics in Kafka.
 */
@NullMarked
package com.rechain.dao.platform.storage.migration;

import org.jspecify.annotations.NullMarked;
