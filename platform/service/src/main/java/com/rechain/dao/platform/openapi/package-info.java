/**
 * The common parts of the services' OpenAPI documents: the bodies of successes, the form of errors,
 * the errors that any operation can answer, which fields can be null, and which enums can grow.
 * They are added when a service is built.
 */
@NullMarked
package com.rechain.dao.platform.openapi;

import org.jspecify.annotations.NullMarked;
