/** Combines the service responses that a page of the web app needs into one response. */
@NullMarked
package com.rechain.dao.gateway.content.page;

import org.jspecify.annotations.NullMarked;
