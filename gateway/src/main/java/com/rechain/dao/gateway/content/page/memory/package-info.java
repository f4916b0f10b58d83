/** Keeps the parts of pages for as long as the gateway is sure to hear of their changes. */
@NullMarked
package com.rechain.dao.gateway.content.page.memory;

import org.jspecify.annotations.NullMarked;
