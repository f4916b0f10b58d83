/**
 * The code that all services share, in layers. Each uses only the layers listed before it.
 *
 * <ol>
 *   <li>{@code runtime}: failures, JSON, metrics, and checks of the configuration.
 *   <li>{@code http}: callers, requests, problems, pages and exports.
 *   <li>{@code storage}: MySQL with its replica, and Redis.
 *   <li>{@code cache}: values and responses in memory and in Redis.
 *   <li>{@code background}: events, scheduled tasks, webhooks and the warm-up.
 *   <li>{@code domain}: spaces, members, weights, and the clients of our services.
 *   <li>{@code openapi}: completes the description of a service when it is built.
 * </ol>
 *
 * <p>The other packages with this prefix are in {@code platform/core}, which needs no framework.
 */
@NullMarked
package com.rechain.dao.platform;

import org.jspecify.annotations.NullMarked;
