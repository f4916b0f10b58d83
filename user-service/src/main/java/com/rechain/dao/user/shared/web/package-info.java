/**
 * Shared by the HTTP resources: client and origin checks, parameter parsing, cookies, common
 * problems, and the OpenAPI document.
 */
@NullMarked
package com.rechain.dao.user.shared.web;

import org.jspecify.annotations.NullMarked;
