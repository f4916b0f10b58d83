/**
 * The start page, and one API description for all services. The pages load nothing from the
 * internet.
 */
@NullMarked
package com.rechain.dao.gateway.content.openapi;

import org.jspecify.annotations.NullMarked;
